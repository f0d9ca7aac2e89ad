# Tests and builds. Nothing is published.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

env:
  DURATIONS: 15

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    name: make ${{ matrix.target }}
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        target:
          - linters
          - test
          - test-full
          - test-newest-python
          - servers bun helm test-slow install-test
    steps:
      - uses: actions/checkout@v5
        with:
          # The upgrade tests run earlier releases from the history.
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/test-programs
      - run: make --keep-going ${{ matrix.target }}

  # With the make, the shell and the tools that macOS ships. On Apple silicon, tools/get-redis takes Redis from Homebrew.
  macos:
    name: make test and make run on ${{ matrix.runner }}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        runner: [macos-15, macos-15-intel]
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - if: runner.arch == 'ARM64'
        uses: actions/setup-python@v6
        with:
          python-version: "3.13"
      # Homebrew has dropped Intel Macs. These are the packages that the README names.
      - if: runner.arch == 'X64'
        id: conda
        uses: mamba-org/setup-micromamba@v3
        with:
          environment-name: simpul
          create-args: -c conda-forge python=3.13 redis-server
      - if: runner.arch == 'X64'
        run: echo "${{ steps.conda.outputs.environment-path }}/bin" >> "$GITHUB_PATH"
      - run: /usr/bin/make test-first-commands

  # Nodes do not run on Windows, so this checks what needs none. `make windows-test` checks the rest under Wine.
  windows:
    runs-on: windows-2025
    timeout-minutes: 20
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version: "3.13"
      - name: Install the client and the server
        run: |
          python -m venv .venv
          .venv/Scripts/python -m pip install -c constraints.txt ./client .
      - name: Import the client, and run commands that need no node
        run: |
          .venv/Scripts/python -c "import simpul.blocking, simpul.aio, simpul.testing, simpul.worker_program.processes"
          .venv/Scripts/simpul --version
          .venv/Scripts/simpul --help
          .venv/Scripts/simpul scripts list
      - name: Check the messages of commands that cannot work here
        run: |
          (.venv/Scripts/simpul up 2>&1 || true) | grep "does not run on Windows"
          (.venv/Scripts/simpul status --url http://127.0.0.1:8001 2>&1 || true) | grep "Connection refused"

  check-release:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/test-programs
      - run: sudo apt-get install -y --no-install-recommends wine wine64
      - run: make --keep-going servers bun helm check-release

  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version: "3.11"
      - uses: actions/setup-node@v5
        with:
          node-version: 20
      - run: make dist image
      - run: docker run --rm simpul:local simpul version
