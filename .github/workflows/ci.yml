# Runs the steps of .ci/run and the shorter checks of .ci/long as parallel jobs, and every night the other checks. GitHub's runners have
# only cgroup v2, so the tests on container engines and on systemd skip there with the status 77, and the log says so.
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
    name: ${{ matrix.command }}
    if: github.event_name != 'schedule'
    strategy:
      fail-fast: false
      matrix:
        command:
          - run generated charts client eslint python manifests
          - run quick slow
          - run lint compatible
          - run race
          - run systems
          - run screens browser
          - run shipped csharp smoke disks
          - long containers
          - long machines server
          - long mono
          - long fuzz 2000x
    runs-on: ubuntu-latest
    timeout-minutes: 90
    container: &container
      image: golang:1.27-bookworm # .ci/needs.sh installs Debian 12's packages as root
      options: --privileged --init # for the tests that create namespaces and mounts
    env:
      COMMAND: .ci/${{ matrix.command }}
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
      - run: sh -c "bash $COMMAND" || [ $? = 77 ]

  long:
    name: long ${{ matrix.check }}
    if: github.event_name == 'schedule'
    strategy:
      fail-fast: false
      matrix:
        # A number shortens a check to fit the time limit.
        check: [simulate, planted, liveness, properties, term, scale, crowd, wide, figures 2, ceiling 100000, sleeping, aged, lobby, lossy, doors, tokens, browser 2, flakes 6, volume, race 2, fuzz 2, release]
    runs-on: ubuntu-latest
    timeout-minutes: 240
    container: *container
    env:
      COMMAND: .ci/long ${{ matrix.check }}
    steps: *steps
