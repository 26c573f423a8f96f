# Runs .ci/run, which installs the dependencies and then runs the lint and the tests.
name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    container:
      # Debian 12 with git, make and Go, which builds CometBFT.
      image: golang:1.26-bookworm
      # Some tests create network namespaces and mount small disks.
      options: --privileged --init
    env:
      CI: "true"
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0
          persist-credentials: false
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run
