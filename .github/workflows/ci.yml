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

jobs:
  ci:
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    # .ci/run installs Debian's packages, and its tests mount file systems and create network namespaces as root.
    container:
      image: debian:12
      options: --privileged --init
    steps:
      - name: Install the build tools
        run: |
          apt-get update
          apt-get install -y --no-install-recommends \
            bzip2 ca-certificates curl git iproute2 maven procps python3-venv unzip xz-utils
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          fetch-depth: 0 # The number of commits selects the gate's second suite.
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: |
            25
            17
      - uses: actions/setup-go@v6
        with:
          go-version-file: .ci/references/go.mod
          cache-dependency-path: .ci/references/go.sum
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - name: Run the gate for a change, and all suites at night or on request
        env:
          SUITES: ${{ (github.event_name == 'schedule' || github.event_name == 'workflow_dispatch') && 'all' || '' }}
        # The runner changes HOME, but Maven keeps its repository in the user's real home directory.
        run: |
          export HOME=/root
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          .ci/run $SUITES

  macos:
    runs-on: macos-15
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
      - name: Run the quick tier
        run: mvn -B -ntp verify
