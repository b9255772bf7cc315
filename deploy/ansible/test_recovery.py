"""Tests of what restore.yml and recover.yml decide, without machines."""

import contextlib
import io
import os
import shutil
import unittest
from pathlib import Path
from unittest import mock

import jinja2

import load_backup
from library import teahouse_state
from planner import database, files, plan, recover, restore, takeover
from test_planner import CA, Case, certificate


class Restore(Case):
    def setUp(self):
        super().setUp()
        self.write("keys/authority.pem", CA.encode())
        self.write("objects/0a/0a1b", b"")
        self.write("backup/1.db", b"")
        self.shared["dump"] = "backup"
        self.saved, self.is_used, self.steps, self.failing = "C", False, [], {}
        self.enterContext(mock.patch.object(database, "run", self.run_node))
        self.enterContext(contextlib.redirect_stdout(io.StringIO()))

    def run_node(self, _program, *arguments):
        """Stand in for teahouse-node. deploy/ship/machines runs the real one."""
        step = arguments[1] if arguments[0] == "database" else "restore"
        step = "check" if "--dry-run" in arguments else step
        if step in self.failing:
            raise database.Error(self.failing[step])
        if step == "check":
            used = "there is data in the database, which the restore sets aside\n" * self.is_used
            return f"{used}checked /a: b/1.db: cluster {self.saved}, 3 objects, 0 missing\n"
        if step == "cluster":
            return f"{self.saved}\n"
        self.steps.append(step)
        return ""

    def refused(self, text):
        self.assertIn(text, "\n".join(restore.problems(self.cluster())))

    def plan(self):
        work = restore.plan(self.cluster())
        self.assertEqual(work["problems"], [])
        return work


class RestoreServer(Restore):
    def test_arguments(self):
        self.assertEqual(self.plan()["restore"][1:], ["restore", f"{self.home}/backup"])
        self.write("single/C/0a/0a1b", b"")
        self.shared["objects"] = "single"
        self.assertIn(f"--objects={self.home}/single", self.plan()["restore"])
        self.shared["objects"] = "false"
        self.assertIn("--accept-missing", self.plan()["restore"])
        for name, value, text in [
            ("dump", "", "add -e teahouse_dump=BACKUP"),
            ("dump", "false", "SQLite needs"),
            ("dump", "typo", f"teahouse_dump: there is no {self.home}/typo"),
            ("objects", "typo", "relative to the inventory"),
            ("objects", "", "add -e teahouse_objects"),
            ("objects", ".", "not a copy of this cluster's"),
            ("replace", "no", "must be true or false"),
        ]:
            with self.subTest(name=name, value=value), mock.patch.dict(self.shared, {name: value}):
                self.refused(text)

    def test_wrong_data(self):
        self.saved = "D"
        self.refused("the data is of cluster D")
        shutil.rmtree(self.home / "keys")
        self.refused("--cluster D")
        self.failing = {"check": "it lacks objects; --accept-missing restores"}
        self.refused("it lacks objects; -e teahouse_accept_missing=true restores")

    def test_data_needs_a_confirmation(self):
        self.install()
        self.refused("there is data on node-1")
        self.shared["replace"] = "false"
        self.refused("there is data on node-1")
        self.shared["replace"] = "true"
        self.assertEqual(self.plan()["stop"], {"node-1": [files.NODE, files.TIMER, files.BACKUP]})

    def test_later_changes_are_carried_over_unless_undone(self):
        work = self.plan()
        self.assertNotIn("--undo-all", work["restore"])
        load_backup.pack(work)
        self.steps.clear()
        load_backup.carry(work)
        self.assertEqual(self.steps, [], "a blank server has nothing to carry over")
        for content in (b"first", b"second", None):  # at last, the server's file has been set aside
            load_backup.pack(work)
            if content:
                self.write("build/fetched/teahouse.db", content)
            self.steps.clear()
            load_backup.carry(work)
            self.assertEqual(self.steps, ["restore"])
            kept = Path(work["replacing"], "teahouse.db").read_bytes()
            self.assertEqual(kept, content or b"second")
        self.shared["undo_all"] = "true"
        self.assertIn("--undo-all", self.plan()["restore"])

    def test_unused_restore_is_not_data(self):
        directory, stamp = self.home / "objects", self.home / "stamp"
        self.assertFalse(teahouse_state.has_data(self.home / "blank", stamp))
        self.assertTrue(teahouse_state.has_data(directory, stamp))
        stamp.touch()
        self.assertFalse(teahouse_state.has_data(directory, stamp))
        restored, deep = stamp.stat().st_mtime_ns, directory / "0a/0a1b"
        while deep.stat().st_ctime_ns <= restored:  # until the file system's clock ticks
            deep.write_bytes(b"changed")
        self.assertTrue(teahouse_state.has_data(directory, stamp))

    @unittest.skipUnless(os.getuid() == 0, "only root can hand a directory to another user")
    def test_started_node_has_data_even_after_a_clock_step(self):
        directory, stamp = self.home / "objects", self.home / "stamp"
        os.chown(directory, 1, 1)
        stamp.touch()
        self.assertTrue(teahouse_state.has_data(directory, stamp))


class RestoreCluster(Restore):
    def setUp(self):
        super().setUp()
        self.add(2, 3)

    def occupy(self):
        self.install()
        self.is_used = True
        self.shared["replace"] = True

    def test_surviving_database(self):
        self.shared["dump"] = "false"
        self.refused("add -e teahouse_objects")
        self.shared["objects"] = "objects"
        self.refused("there is data on the database teahouse at 10.0.0.9")
        self.shared["replace"] = True
        load_backup.load(self.plan())
        self.assertEqual(self.steps, ["renew", "accounts"])

    def test_used_database_needs_a_confirmation(self):
        self.plan()
        self.is_used = True
        self.refused("there is data on the database")

    def test_every_running_node_is_listed(self):
        self.add(4)
        self.occupy()
        self.hosts["node-4"]["teahouse_remove"] = "dead"
        self.refused("a restore removes nothing")
        del self.hosts["node-4"]
        self.refused("node-4 still runs")

    def test_refused_load_leaves_the_cluster_as_it_was(self):
        self.occupy()
        self.failing = {"restore": "nothing was changed: a node is still running"}
        self.assertRaises(database.Error, load_backup.load, self.plan())
        self.assertEqual(plan.preparation(self.cluster())["problems"], [])

    def test_interrupted_load(self):
        self.occupy()
        for reason in ("lost connection", "nothing was changed"):
            self.failing = {"restore": reason}
            self.assertRaises(database.Error, load_backup.load, self.plan())
            self.assertIn("run restore.yml again", plan.preparation(self.cluster())["problems"][0])
        self.failing = {}
        load_backup.load(self.plan())
        self.assertEqual(self.steps, ["restore", "accounts"])
        self.assertTrue((self.home / "accounts/service.dsn").exists())

    def test_accounts_follow_the_database(self):
        self.occupy()
        self.write("admin.dsn", b"mysql://boss:tea@10.0.0.8/teahouse")
        self.failing = {"accounts": "denied"}
        work = self.plan()
        self.assertRaises(database.Error, load_backup.load, work)
        self.assertFalse((self.home / "accounts").exists())
        self.assertTrue(Path(work["kept_here"], "accounts/service.dsn").exists())
        self.plan()  # the restore can be repeated without them


class Recover(Case):
    def setUp(self):
        super().setUp()
        self.add(2, 3, 4)
        self.write("hook.secret", b"whsec")
        self.shared["files"] = {"/etc/teahouse/node/hook.secret": "hook.secret"}
        self.shared["settings"] = {"node": {"watch-delay": "1m"}}
        self.shared["firewall_rules"] = ["tcp dport 9100 accept"]
        self.install()
        template = jinja2.Template((files.TEMPLATES / "nftables.conf.j2").read_text())
        rules = template.render(self.changes()["machines"]["node-1"])
        self.state(1)["texts"][takeover.FIREWALL_FILE] = rules
        for directory in ("keys", "accounts", "consul-keys"):
            shutil.rmtree(self.home / directory)
        (self.home / "hook.secret").unlink()

    def recover(self):
        lost = recover.lost_files(self.cluster())
        for file in lost.get("fetch", []):
            self.write(file["to"], self.state(file["host"][-1])["texts"][file["path"]].encode())
        return lost if lost["problems"] else recover.rotation(self.cluster())

    def refused(self, text):
        self.assertIn(text, "\n".join(self.recover()["problems"]))

    def test_everything_comes_back(self):
        super().refused("or run recover.yml")
        rotation = self.recover()
        self.assertEqual((rotation["problems"], rotation["cluster"]), ([], "C"))
        self.assertEqual(len(rotation["certificates"]), 10)
        self.assertEqual((self.home / "keys/session.key").read_bytes(), b"key")
        self.assertEqual((self.home / "hook.secret").read_bytes(), b"whsec")
        self.write("keys/authority.pem", CA.encode())
        self.changes()
        self.assertEqual(self.recover()["machines"], {})

    def test_old_ca_is_trusted_until_the_last_step(self):
        steps = self.recover()["machines"]["node-2"]
        self.write("keys/next/both.crt", b"both")
        for name in ("node-2", "gateway-2", "teahouse-backup", "operator"):
            self.write(f"keys/next/certs/{name}/ca.crt", b"new")
        for step, want in [("trust_both", b"both"), ("trust_new", b"new")]:
            self.assertEqual([files.File(**file).content() for file in steps[step]], [want] * 4)

    def test_inventory_must_be_complete(self):
        with mock.patch.dict(self.shared, settings={}, firewall_rules=[]):
            self.refused("node.watch-delay")
            self.refused("tcp dport 9100")
        self.hosts["node-4"]["inspection"] = {"msg": "No route"}
        self.refused("cannot inspect node-4")
        self.hosts["node-4"]["teahouse_remove"] = "dead"
        self.assertEqual(self.recover()["problems"], [])
        del self.hosts["node-4"]
        self.refused("node-4 is a member")

    def test_other_keys_are_not_mixed_in(self):
        self.write("keys/session.key", b"new")
        self.refused("session.key on node-1 differs")
        self.write("keys/authority.pem", certificate("ca").encode())
        self.refused("move that directory away")
        self.write("keys/next/authority.pem", certificate("ca", cluster="D").encode())
        self.refused("next belongs to another cluster")

    def test_machines_must_agree(self):
        self.state(2)["files"]["/etc/teahouse/node/session.key"][0] = "other"
        self.refused("session.key differs between the machines")
        self.state(2)["texts"]["/etc/teahouse/node/ca.crt"] = certificate("ca", cluster="D")
        self.refused("different clusters")
