"""Compares the inventory with the machines, on the operator's computer. It changes nothing.

inventory.py reads both, checks.py and takeover.py find reasons to refuse, settings.py and files.py
say what each machine should have, and plan.py lists the differences for the playbooks. matches.py
plans the checks of open matches; restore.py and recover.py plan the playbooks of those names.
"""
