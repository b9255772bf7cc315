"""Tests that the playbook's temporary files outlive neither a failure nor the next run."""

import os
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import load_backup
from library import teahouse_files


class Leftovers(unittest.TestCase):
    def setUp(self):
        self.home = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def test_written_file(self):
        key = self.home / "key"
        (self.home / ".key.new").write_text("from a run that was killed")
        teahouse_files.write(key, b"first", "", "0640")
        with mock.patch("os.fsync", side_effect=OSError("full")), self.assertRaises(OSError):
            teahouse_files.write(key, b"second", "", "0640")
        self.assertEqual(os.listdir(self.home), ["key"])
        self.assertEqual((key.read_bytes(), key.stat().st_mode & 0o777), (b"first", 0o640))

    def test_copy_of_a_dump(self):
        (self.home / f"{load_backup.SCRATCH_PREFIX}killed").mkdir()
        paths = {"archive": f"{self.home}/data.tar", "fetched": f"{self.home}/fetched"}
        load_backup.pack({**paths, "objects": "", "restore": []})
        self.assertEqual(sorted(os.listdir(self.home)), ["data.tar", "fetched"])
