"""Nodes start this script as a worker process."""

from rules import Quiz
from teahouse_worker import serve

serve(Quiz(), api=2)
