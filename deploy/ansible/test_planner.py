"""Tests of the planner, without machines. They need the Python that Ansible uses."""

import hashlib
import json
import os
import re
import shlex
import subprocess
import tarfile
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import yaml

from planner import checks, credentials, files, game, inventory, plan, settings, takeover

ELF = b"\x7fELF" + bytes(14) + b"\x3e\x00"
STOCK = ELF + b"\xe6path\tteahouse/node\nmod\t"
YAML = inventory.SETTINGS_FILE


def certificate(name, days=700, cluster="C"):
    command = shlex.split("openssl req -x509 -newkey ed25519 -nodes -keyout /dev/null")
    command += ["-subj", f"/CN=t/O={cluster}"]
    command += ["-days", str(days), "-addext", f"subjectAltName=URI:teahouse://C/node/{name}"]
    return subprocess.run(command, capture_output=True, text=True, check=True).stdout


CA = certificate("ca")
CERTIFICATES = {f"node-{n}": certificate(f"node-{n}") for n in range(1, 6)}


class Case(unittest.TestCase):
    def setUp(self):
        self.home = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.enterContext(mock.patch.object(checks, "parse_with", lambda *_: []))
        self.dns = {"play.example.org": ["10.0.0.1"]}
        self.enterContext(
            mock.patch.object(inventory, "resolve", lambda h: frozenset(self.dns.get(h, [h])))
        )
        for name in [*(f"bin/teahouse-{p}" for p in files.PROGRAMS), "consul"]:
            self.write(name, STOCK)
        self.write("admin.dsn", b"mysql://boss:tea@10.0.0.9/teahouse\n")
        self.shared = {"programs": "bin"}
        self.hosts = {}
        self.add(1)

    def write(self, name, content):
        (self.home / name).parent.mkdir(parents=True, exist_ok=True)
        (self.home / name).write_bytes(content)

    def add(self, *numbers):
        for n in numbers:
            state = {key: [] for key in ("active", "enabled", "users", "commands", "games")}
            state |= {"boot_id": str(n), "architecture": "x86_64", "addresses": [f"10.0.0.{n}"]}
            state |= {"ssh_ports": [22], "node_js": 0, "files": {}, "texts": {}, "node_package": ""}
            state["consul"] = {"origin": "", "server": False, "name": ""}
            state["has_data"] = False
            self.hosts[f"node-{n}"] = {
                "ansible_host": f"10.0.0.{n}",
                "inspection": {"state": state},
            }
        if len(self.hosts) > 1:
            self.shared |= {"network": "10.0.0.0/24", "database": "admin.dsn", "consul": "consul"}

    def state(self, n):
        return self.hosts[f"node-{n}"]["inspection"]["state"]

    def cluster(self, growing=False):
        files.checksum.cache_clear()
        files.has_rejoin_key.cache_clear()
        game.directory.cache_clear()
        shared = {f"teahouse_{k}": v for k, v in self.shared.items()} | {"inventory_dir": self.home}
        hostvars = {name: shared | own for name, own in self.hosts.items()}
        return inventory.read(hostvars, list(hostvars), growing)

    def install(self):
        """Give the machines what a successful run leaves."""
        self.write("keys/authority.pem", CA.encode())
        self.write("keys/session.key", b"key")
        self.write("consul-keys/secrets.json", b"{}")
        self.write("accounts/service.dsn", b"mysql:service:pw@tcp(10.0.0.9:3306)/teahouse")
        for name in self.hosts:
            self.write(f"keys/certs/{name}/tls.crt", CERTIFICATES[name].encode())
            self.write(f"keys/certs/{name}/ca.crt", CA.encode())
        cluster = self.cluster()
        for name, work in plan.changes(cluster)["machines"].items():
            state = self.state(name[-1])
            for group in (
                work["setup"]["consul"],
                work["setup"]["files"],
                work["rollout"]["files"],
            ):
                for file in [files.File(**f) for f in group["texts"] + group["programs"]]:
                    digest = hashlib.sha256(file.content()).hexdigest()
                    state["files"][file.path] = [digest, file.owner, file.mode]
                    state["texts"][file.path] = file.content().decode(errors="replace")
            state["files"].pop(plan.PENDING_FILE, None)
            state["texts"].pop(plan.PENDING_FILE, None)
            state["active"] = state["enabled"] = work["rollout"]["enable"] + (
                [files.TIMER] if work["setup"]["starts_timer"] else []
            )
            state["has_data"] = True
            state["commands"] = list(plan.PACKAGES)
            is_server = "server = true" in state["texts"].get("/etc/consul.d/consul.hcl", "")
            state["consul"] = {"origin": "playbook", "server": is_server, "name": name}
        members = json.dumps([{"name": name, "silent": False} for name in self.hosts])
        self.hosts["node-1"]["member_list"] = {"rc": 0, "stdout": members}

    def refused(self, text, growing=False):
        self.assertIn(text, "\n".join(checks.problems(self.cluster(growing))))

    def changes(self):
        self.assertEqual(checks.problems(self.cluster()), [])
        return plan.changes(self.cluster())

    def restarts(self):
        return self.changes()["machines"]["node-1"]["rollout"]["restart"]


class WrongInventory(Case):
    def test_shared_variables(self):
        self.add(2, 3)
        self.write("local.dsn", b"mysql:boss:tea@tcp(localhost:3306)/teahouse")
        self.write("arm/consul", ELF[:18] + b"\xb7\x00")
        self.write("js/main.js", b"")
        self.write("js/node_modules/x", b"")
        self.write("bare/main.js", b"")
        self.write("main.py", b"")
        self.write("used/main.go", b"")
        self.write("used/data/authority.pem", b"")
        for secret in ("issuer.pem", "node.token", "gateway.token"):
            self.write(f"{secret}.project/main.go", b"")
            self.write(f"{secret}.project/data/keys/{secret}", b"")
        self.changes()
        for name, value, text in [
            ("database", "", "SQLite serves one machine"),
            ("database", "sqlite:/x.db", "SQLite serves one machine"),
            ("database", "mysql://boss:tea@db/x", "must name a file"),
            ("database", "consul", "the file must contain"),
            ("database", "local.dsn", "teahouse_database has a loopback"),
            ("redis", "redis-sentinel://m@10.0.0.9:1,[::1]:2", "teahouse_redis has a loopback"),
            ("registry", "teahouse://127.0.0.1:8500", "teahouse_registry has a loopback"),
            ("settings", {"node": {"webhook-url": "http://127.0.0.2/x"}}, "webhook-url has a loop"),
            ("settings", {"all": {"app-url": "http://u:p@LocalHost:1"}}, "app-url has a loopback"),
            ("settings", {"node": {"archive": "folder:/x"}}, "serves one machine"),
            ("settings", {"node": {"data": "/x"}}, "decides the setting data"),
            ("settings", {"gateway": {"admin": ""}}, "needs the setting admin"),
            ("settings", {"gateway": {"client-calls": 1250}}, "quote the value"),
            ("settings", {"zone": "a"}, "put zone under"),
            ("settings", {"node": {"redis-user": "u"}}, "redis-user needs redis-password-file"),
            ("settings", {"gateway": {"tls-cert": "/c"}}, "tls-cert needs tls-key"),
            ("settings", {"gateway": {"tls-cert": ["/c", "/d"], "tls-key": "/k"}}, "own tls-key"),
            ("settings", {"gateway": {"tls-only": True}}, "needs tls-cert or domain"),
            ("settings", {"gateway": {"acme-email": "a@example.org"}}, "needs domain"),
            ("settings", {"gateway": {"forwarded-header": "forwarded"}}, "needs trusted-proxy"),
            ("settings", {"gateway": {"status-token-file": ""}}, "needs status-token-file"),
            ("redis_password", "admin.dsn", "redis-password-file needs redis"),
            ("setings", {}, "did you mean teahouse_settings"),
            ("firewall", "no", "must be true or false"),
            ("domain", "https://play.example.org", "is not a name"),
            ("port", 65536, "from 1 to 65535"),
            ("network", [], "need teahouse_network"),
            ("network", "10.0.0.1/24", "host bits set"),
            ("network", "10.0.0.0/31", "10.0.0.2 is not in"),
            ("files", {"/etc/teahouse/../shadow": "consul"}, "must be a path in"),
            ("files", {"/etc/teahouse/node/x": "missing"}, "does not exist"),
            ("programs", "arm", "lacks Teahouse's programs"),
            ("consul", "arm/consul", "is not a program for node-1"),
            ("consul", "", "Consul's binary"),
            ("game", "bin", "must have one of"),
            ("game", "bare", "run npm install"),
            ("game", "js", "install Node.js 26"),
            ("game", "used", "used/data has a cluster's keys"),
            ("game", "issuer.pem.project", "keys has a cluster's keys"),
            ("game", "node.token.project", "keys has a cluster's keys"),
            ("game", "gateway.token.project", "keys has a cluster's keys"),
            ("check_matches", "never", "must be true or false"),
            ("game", ".", "move the inventory"),
        ]:
            with self.subTest(name=name, value=value), mock.patch.dict(self.shared, {name: value}):
                self.refused(text)

    def test_one_line(self):
        self.add(2, 3)
        for own, text in [
            ({"ansible_host": "10.0.0.1"}, "node-1 and node-3 are two names"),
            ({"inspection": {"state": self.state(2)}}, "node-2 and node-3 are two names"),
            ({"ansible_host": "three.example"}, "set teahouse_address"),
            ({"teahouse_address": "10.0.0.7"}, "does not have the address"),
            ({"teahouse_remove": True}, "two machines cannot"),
            ({"teahouse_remove": "no"}, "must be true, false or dead"),
            ({"remove": True}, "write teahouse_remove"),
            ({"teahouse_game": "x"}, "the same for all machines"),
            ({"inspection": {"msg": "No route"}}, "cannot inspect node-3: No route"),
        ]:
            with self.subTest(own=own), mock.patch.dict(self.hosts["node-3"], own):
                self.refused(text)

    def test_no_machine_of_a_first_install_is_dead(self):
        self.add(2, 3)
        self.hosts["node-3"]["inspection"] = {"msg": "No route"}
        self.refused("No route. Check its ansible_host")

    def test_names(self):
        for name in ("operator", "10.0.0.1"):
            self.hosts = {name: next(iter(self.hosts.values()))}
            self.refused("cannot be a node's name")

    def test_named_file(self):
        path = "/etc/teahouse/node/backend.secret"
        self.shared["settings"] = {"node": {"backend-secret-file": path}}
        self.refused("add that to teahouse_files")
        with mock.patch.dict(self.shared, files={path: "admin.dsn"}):
            self.changes()
        self.state(1)["files"][path] = []
        self.changes()

    def test_one_server_may_use_loopback(self):
        self.shared["settings"] = {"node": {"webhook-url": "http://127.0.0.1/x"}}
        self.changes()


class InstalledServer(Case):
    def setUp(self):
        super().setUp()
        self.shared["domain"] = "play.example.org"
        self.install()

    def test_live_tables_are_checked_even_without_the_matches(self):
        self.shared["settings"] = {"node": {"game": "a b"}}
        self.shared["check_matches"] = "false"
        trial = self.changes()["matches"]["trial"]
        self.assertEqual(trial["tables"], ["/usr/bin/teahouse-node", "check-tables", "--game=a b"])
        self.assertEqual(trial["command"], [])

    def by_hand(self, more=""):
        guide = (inventory.DEPLOY / "systemd/one-server.yaml").read_text()
        self.state(1)["texts"][YAML] = guide + more
        self.state(1)["files"][YAML][0] = "other"

    def test_restarts_only_what_changes(self):
        self.assertEqual(self.changes()["summary"], ["no files or processes change"])
        for section, want in [("gateway", ["reload"]), ("node", [files.NODE])]:
            self.shared["settings"] = {section: {"log-level": "debug"}}
            self.assertEqual(self.restarts(), want)
        del self.shared["settings"]
        self.write("keys/session.key", b"new")
        self.write("bin/teahouse-bench", STOCK + b"new")
        self.assertEqual(self.restarts(), [])
        self.write("bin/teahouse-gateway", STOCK + b"new")
        self.assertEqual(self.restarts(), ["reload"])
        self.state(1)["files"][f"{files.UNITS}/{files.GATEWAY}"][0] = "old"
        self.assertEqual(self.restarts(), [files.GATEWAY])

    def test_takeover_loses_nothing(self):
        self.by_hand()
        self.changes()
        self.by_hand("  max-conns: 100\n")
        self.refused("gateway.max-conns")
        self.shared["settings"] = {"gateway": {"max-conns": 100}}
        self.changes()
        for change, text in [
            ({"port": 8443}, "listens on 443"),
            ({"domain": []}, "gateway.domain"),
        ]:
            with mock.patch.dict(self.shared, change):
                self.refused(text)
        self.write("keys/session.key", b"stale")
        self.refused("session.key on node-1 differs")

    def test_game_is_not_overwritten(self):
        self.state(1)["node_package"] = "teahouse/node"
        self.changes()
        with mock.patch.dict(self.state(1)["texts"]):
            self.state(1)["texts"][YAML] += "---\nnode: {game: node main.js}"
            self.refused("runs a game")
        self.state(1)["node_package"] = "mygame"
        self.refused("runs a game")
        self.shared["game"] = False
        self.changes()

    def test_only_a_script_has_a_worker_to_try(self):
        for main, want in [("main.py", r"^python3 /opt/\S+/main.py$"), ("main.go", "^$")]:
            self.write(f"{main}.project/{main}", b"")
            self.shared["game"] = f"{main}.project"
            self.assertRegex(self.changes()["machines"]["node-1"]["rollout"]["worker"], want)

    def test_firewall_by_hand(self):
        guide = (inventory.DEPLOY / "systemd/one-server.nft").read_text()
        self.state(1)["texts"][takeover.FIREWALL_FILE] = guide + "tcp  dport 25 accept # mail"
        self.refused('"tcp dport 25 accept"')
        self.shared["firewall_rules"] = ["tcp dport 25 accept"]
        self.changes()

    def test_other_data(self):
        self.shared["database"] = "admin.dsn"
        self.refused("another database")
        self.add(2, 3)
        self.refused("run grow.yml")
        self.assertEqual(checks.problems(self.cluster(growing=True)), [])
        self.assertIn("copy its database; play pauses", plan.changes(self.cluster())["summary"][0])
        self.hosts["node-1"]["teahouse_remove"] = True
        self.add(4)
        self.refused("only copy", growing=True)

    def test_other_keys(self):
        self.write("keys/authority.pem", CERTIFICATES["node-2"].encode())
        self.refused("another cluster")
        (self.home / "keys/authority.pem").unlink()
        self.refused("keys are missing")

    def test_certificates_are_renewed_near_their_end(self):
        self.assertNotIn("node/node-1", credentials.due(self.cluster()))
        self.write("keys/certs/node-1/tls.crt", certificate("node-1", days=89).encode())
        self.assertIn("node/node-1", credentials.due(self.cluster()))


class InstalledCluster(Case):
    def setUp(self):
        super().setUp()
        self.add(2, 3, 4)
        self.shared["domain"] = "play.example.org"
        self.install()

    def test_new_line_restarts_nothing_else(self):
        self.add(5)
        self.hosts = {"node-5": self.hosts["node-5"]} | self.hosts
        changes = self.changes()
        self.assertEqual(changes["order"], ["node-5"])
        self.assertTrue(all(line.startswith("node-5") for line in changes["summary"]))

    def test_consul_rejoins_at_any_age_if_it_has_the_setting(self):
        def has_key():
            cluster = self.cluster()
            return any("rejoin_age" in f.text for f in files.consul(cluster, cluster.machines[0]))

        self.assertFalse(has_key())
        self.write("consul", STOCK + b'mapstructure:"server_rejoin_age_max"')
        self.assertTrue(has_key())
        del self.shared["consul"]
        for knows in (True, False):
            self.state(1)["consul"]["limits_rejoin"] = knows
            self.assertEqual(has_key(), knows)

    def test_matches_are_tried_with_the_new_release(self):
        self.assertEqual(self.changes()["matches"]["host"], "")
        self.shared["settings"] = {"node": {"game": ["a b", "c"], "game-timeout": "9s"}}
        command = self.changes()["matches"]["trial"]["command"]
        self.assertEqual(command[0], "/usr/bin/teahouse-node")
        self.assertEqual(command[3:], ["--game=a b", "--game=c", "--game-timeout=9s"])
        self.write("bin/teahouse-node", STOCK + b"new")
        self.assertNotEqual(self.changes()["matches"]["trial"]["command"][0], command[0])
        self.shared["check_matches"] = "false"
        self.assertEqual(self.changes()["matches"], {"host": "node-1", "trial": {}, "wait": 30})

    def test_matches_are_checked_until_a_run_passes(self):
        self.state(3)["files"]["/etc/teahouse/paused-before.json"] = []
        self.assertEqual(self.changes()["matches"], {"host": "node-3", "trial": {}, "wait": 30})

    def test_stopped_cluster_starts_without_a_trial(self):
        for n in range(1, 5):
            self.state(n)["active"] = []
        self.assertEqual(self.changes()["matches"], {"host": "node-1", "trial": {}, "wait": 0})

    def test_missing_line_removes_nothing(self):
        del self.hosts["node-4"]
        self.assertEqual(self.changes()["order"], [])
        self.assertIn("node-4: a member without a line", self.changes()["unlisted"][0])
        self.assertIn("teahouse_remove: true", self.changes()["unlisted"][0])
        del self.hosts["node-2"], self.hosts["node-3"]
        self.refused("cannot become a single server")

    def test_interrupted_machine_comes_first(self):
        self.shared["settings"] = {"node": {"log-level": "debug"}}
        self.state(3)["files"][plan.PENDING_FILE] = []
        self.state(3)["texts"][plan.PENDING_FILE] = "reload"
        changes = self.changes()
        self.assertEqual(changes["order"], ["node-3", "node-1", "node-2", "node-4"])
        self.assertEqual(
            changes["machines"]["node-3"]["rollout"]["restart"], [files.NODE, "reload"]
        )
        checkers = [changes["machines"][name]["check"]["host"] for name in self.hosts]
        self.assertEqual(checkers, ["node-1", "node-2", "node-1", "node-4"])

    def test_removed_consul_server_is_replaced(self):
        self.hosts["node-2"]["teahouse_remove"] = True
        machines = self.changes()["machines"]
        self.assertTrue(machines["node-2"]["drain"])
        restarts = [machines[f"node-{n}"]["rollout"]["restart"] for n in (1, 3, 4)]
        self.assertEqual(restarts, [[], [], [files.CONSUL]])

    def test_unreachable_machine_leaves_only_as_dead(self):
        self.hosts["node-4"] |= {"teahouse_remove": True, "inspection": {"msg": "No route"}}
        self.refused("set teahouse_remove: dead")
        self.hosts["node-4"]["teahouse_remove"] = "dead"
        self.assertTrue(self.changes()["machines"]["node-4"]["drain"])

    def test_only_a_member_can_be_dead(self):
        self.add(5)
        self.hosts["node-5"]["inspection"] = {"msg": "No route"}
        self.refused("No route. Check its ansible_host")
        del self.hosts["node-1"]["member_list"]  # without a list, it may be a member
        self.refused("set teahouse_remove: dead")

    def test_registry_and_accounts_are_kept(self):
        with mock.patch.dict(self.shared, registry="127.0.0.1:8500"):
            self.refused("set teahouse_registry: 127.0.0.1:8510")
        self.state(2)["consul"]["origin"] = "other"
        self.refused("node-2 has a Consul agent of yours")
        (self.home / "consul-keys/secrets.json").unlink()
        self.refused("Consul's secrets are missing")
        (self.home / "accounts/service.dsn").unlink()
        self.refused("accounts are missing")

    def test_names_stay_with_their_machines(self):
        two, three = self.hosts["node-2"], self.hosts["node-3"]
        self.hosts |= {"node-2": three, "node-3": two}
        self.refused("the machine of node-2 runs node-3")
        self.add(2, 3)
        self.refused("node-2 already runs on another machine")

    def test_secrets_stay_with_their_roles(self):
        paths = self.state(2)["files"]
        private = [p for p in paths if p.endswith(("session.key", ".dsn", "authority.pem"))]
        self.assertEqual(private, ["/etc/teahouse/node/session.key", "/etc/teahouse/node/db.dsn"])


class Domain(Case):
    def setUp(self):
        super().setUp()
        self.add(2, 3, 4)

    def public_ports(self):
        return [work["firewall"]["port"] for work in self.changes()["machines"].values()]

    def install_on_first(self):
        """Leave the machines as release 0.6.0's playbook does."""
        self.hosts["node-1"]["teahouse_domain"] = "play.example.org"
        self.install()
        self.shared["domain"] = self.hosts["node-1"].pop("teahouse_domain")

    def test_every_gateway_of_a_new_cluster_serves_it(self):
        self.shared["domain"] = "play.example.org"
        self.install()
        served = [m.served_domains for m in self.cluster().machines]
        self.assertEqual(served, [["play.example.org"]] * 4)
        self.assertEqual(self.public_ports(), [443] * 4)

    def test_gateways_with_tls_share_ticket_keys(self):
        def tickets():
            return [m.current["gateway"].get("tls-tickets") for m in self.cluster().machines]

        def adds_key():
            return plan.preparation(self.cluster())["adds_ticket_key"]

        self.assertFalse(adds_key())
        self.shared["domain"] = "play.example.org"
        self.hosts["node-4"]["teahouse_domain"] = []
        self.assertTrue(adds_key())
        self.write("keys/tls.tickets", b"key")
        self.install()
        self.assertEqual(tickets(), ["/etc/teahouse/gateway/tls.tickets"] * 3 + [None])
        self.assertIn(tickets()[0], self.state(3)["files"])
        self.assertFalse(adds_key())
        os.utime(self.home / "keys/tls.tickets", (0, 0))
        self.assertTrue(adds_key())
        self.shared["settings"] = {"gateway": {"tls-tickets": ""}}
        self.assertFalse(adds_key())

    def test_first_domain_reaches_every_gateway(self):
        self.install()
        self.shared["domain"] = "play.example.org"
        self.assertEqual(self.public_ports(), [443] * 4)

    def test_private_gateways_keep_their_port(self):
        self.install_on_first()
        self.assertEqual(self.changes()["order"], [])
        self.assertIn("node-4: does not serve play.example.org", self.changes()["summary"][-1])
        self.shared["settings"] = {"gateway": {"acme-email": "a@example.org"}}
        self.assertEqual(self.changes()["order"], ["node-1"])
        self.shared["domain"] = "new.example.org"
        self.assertEqual(self.public_ports(), [443, 0, 0, 0])

    def test_record_or_port_opens_a_private_gateway_for_good(self):
        self.install_on_first()
        self.dns["play.example.org"] += ["10.0.0.2", "192.0.2.3"]
        self.hosts["node-2"] |= {"ansible_host": "192.0.2.2", "teahouse_address": "10.0.0.2"}
        self.hosts["node-3"] |= {"ansible_host": "192.0.2.3", "teahouse_address": "10.0.0.3"}
        self.assertEqual(self.public_ports(), [443, 443, 443, 0])
        self.hosts["node-4"]["teahouse_port"] = 443
        self.install()
        self.dns["play.example.org"] = []
        self.assertEqual(self.public_ports(), [443] * 4)

    def test_removal_leaves_it_reachable(self):
        self.install_on_first()
        with mock.patch.dict(self.hosts["node-1"], teahouse_remove=True):
            self.refused("only node-1 serves play.example.org")
        self.dns["play.example.org"].append("10.0.0.2")
        self.install()
        self.hosts["node-1"]["teahouse_remove"] = True
        self.refused("play.example.org leads to node-1")
        self.dns["play.example.org"].remove("10.0.0.1")
        self.assertEqual(self.changes()["machines"]["node-1"]["stage"], "remove")


class Guides(Case):
    """What the guides to the front doors say about the playbook's machines."""

    def setUp(self):
        super().setUp()
        self.add(2, 3)
        self.install()

    def guide(self, name):
        return (inventory.DEPLOY / "docs/en/guides" / name).read_text()

    def test_virtual_ip(self):
        guide = self.guide("load-balancer.md")
        added = yaml.safe_load(re.search(r"^teahouse_firewall_rules: .*", guide, re.MULTILINE)[0])
        self.hosts["node-1"] |= added
        rules = self.changes()["machines"]["node-1"]["firewall"]["rules"]
        self.assertEqual(rules, added["teahouse_firewall_rules"])
        gateway = self.cluster().machines[0].current["gateway"]
        self.assertIn(f"`$GATEWAY_STATUS={gateway['status']}`", guide)
        self.assertEqual(gateway["listen"], "0.0.0.0:7700")

    def test_consul_service(self):
        guide = self.guide("ansible.md")
        port, token = re.search(r"_ADDR=127.0.0.1:(\d+) \w+_TOKEN_FILE=(\S+)", guide).groups()
        self.assertIn(
            f"http = {port}, dns = -1", self.state(1)["texts"]["/etc/consul.d/consul.hcl"]
        )
        self.assertEqual(self.cluster().machines[0].current["node"]["registry-token-file"], token)


class NodeValidation(unittest.TestCase):
    def test_errors(self):
        for stderr, want in [
            ("error: peer: open /tmp/s.certs/tls.key: no such file or directory", []),
            ("error: host: --app-url needs a secret", ["--app-url needs a secret"]),
            ("error: /tmp/s: line 14: node.zoen: no such setting", ["node.zoen: no such setting"]),
        ]:
            result = subprocess.CompletedProcess([], 1, "", stderr)
            with mock.patch.object(subprocess, "run", return_value=result) as run:
                found = list(checks.parse_with(Path("teahouse-node"), "/tmp/s"))
            self.assertEqual([text.partition("settings: ")[2] for text in found], want)
            self.assertNotIn("--print-config", run.call_args.args[0])


class HiddenFailures(unittest.TestCase):
    def unexplained(self, tasks):
        for task in tasks:
            if "no_log" in task and not task.get("ignore_errors"):
                yield task["name"]
            if "explain.yml" not in str(task.get("rescue")):
                yield from self.unexplained(task.get("tasks", []) + task.get("block", []))

    def test_every_hidden_task_shows_its_cause(self):
        here = Path(__file__).parent
        for file in [*here.glob("*.yml"), *here.glob("tasks/*.yml")]:
            self.assertEqual(list(self.unexplained(yaml.safe_load(file.read_text()))), [])

    def test_cause_has_no_data(self):
        items = [{"content": "secret", "msg": "OK"}, {"failed": True, "item": "key", "msg": "full"}]
        self.assertEqual(inventory.causes({"msg": "An item failed", "results": items}), ["full"])


class Formats(Case):
    def test_dsn(self):
        for dsn in (
            b'mysql:u:a"@b\\@tcp(db:3306)/x?ssl-ca=/c.pem\n',
            b"\xef\xbb\xbfmysql://u:a%22%40b%5C@db/x?ssl-ca=/c.pem\r\n",
        ):
            self.write("x.dsn", dsn)
            parts = credentials.parse_dsn(self.home / "x.dsn")
            self.assertEqual(list(parts.values()), ["/c.pem", "u", 'a"@b\\', "db", "3306", "x"])

    def test_urls_with_secrets(self):
        self.assertTrue(settings.may_hold_secret("https://u:p@example.org/"))
        self.assertTrue(settings.may_hold_secret("https://example.org/?key=1"))
        self.assertFalse(settings.may_hold_secret("redis-sentinel://master@10.0.0.9:1"))
        self.assertFalse(settings.may_hold_secret('redis: "redis://10.0.0.9:1?tls=false"'))

    def test_game_leaves_local_files_behind(self):
        for name in ("main.py", "web/index.html", ".env", "data/words", "__pycache__/main.pyc"):
            self.write(f"game/{name}", b"")
        self.write("art/logo", b"")
        (self.home / "game/web/art").symlink_to("../../art")
        (self.home / "game/web/loop").symlink_to("..")
        before = game.directory(self.home / "game")
        game.pack(self.home / "game", self.home / "game.tar")
        with tarfile.open(self.home / "game.tar") as archive:
            packed = [entry.name for entry in archive if entry.isfile()]
        self.assertEqual(packed, ["data/words", "main.py", "web/art/logo", "web/index.html"])
        self.write("game/web/index.html", b"new")
        self.assertNotEqual(game.directory.__wrapped__(self.home / "game"), before)
