# Runs the steps of .ci/run as parallel jobs, and every night the checks of .ci/long. GitHub's runners have only cgroup v2, so the
# tests on container engines and on systemd skip there, and the log says so.
name: CI
on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  ci:
    name: ${{ matrix.steps }}
    if: github.event_name != 'schedule'
    strategy:
      fail-fast: false
      matrix:
        steps:
          - generated charts client eslint python
          - quick slow
          - lint compatible
          - race
          - fuzz disks
          - systems
          - browser
          - shipped csharp smoke containers machines
    runs-on: ubuntu-latest
    timeout-minutes: 90
    container: &container
      image: golang:1.27-bookworm # .ci/needs.sh installs Debian 12's packages as root
      options: --privileged --init # for the tests that create namespaces and mounts
    env:
      COMMAND: .ci/run ${{ matrix.steps }}
    steps: &steps
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0 # the compatibility checks build earlier releases
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: sh -c "bash $COMMAND"

  long:
    name: long ${{ matrix.check }}
    if: github.event_name == 'schedule'
    strategy:
      fail-fast: false
      matrix:
        # A number shortens a check to fit the time limit.
        check: [simulate, planted, liveness, properties, term, scale, crowd, wide, figures 2, ceiling 100000, sleeping, aged, lobby, lossy, doors, browser 2, flakes 6, volume, race 2, fuzz 2, release]
    runs-on: ubuntu-latest
    timeout-minutes: 240
    container: *container
    env:
      COMMAND: .ci/long ${{ matrix.check }}
    steps: *steps
