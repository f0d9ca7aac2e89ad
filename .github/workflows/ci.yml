# Tests and builds. Nothing is published.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    name: make ${{ matrix.target }} (Python ${{ matrix.python }})
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        include:
          - {python: "3.11", target: test}
          - {python: "3.11", target: test-full}
          - {python: "3.11", target: servers bun helm check-rest}
          - {python: "3.12", target: test}
          - {python: "3.13", target: test}
          - {python: "3.14", target: test-full}
    steps:
      - uses: actions/checkout@v5
        with:
          # The upgrade tests run earlier releases from the history.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version: ${{ matrix.python }}
      - uses: actions/setup-node@v5
        with:
          node-version: 20
      - uses: mamba-org/setup-micromamba@v2
      # The runner has PostgreSQL, nginx, Chrome and Go. Its MySQL is replaced by MariaDB, which .ci/run uses too.
      - name: Install the programs that the tests start
        run: |
          sudo apt-get update
          sudo apt-get install -y --no-install-recommends redis-server lua-check wrk faketime prometheus pgbouncer mariadb-server-core uwsgi-plugin-python3
      - run: make ${{ matrix.target }}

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
