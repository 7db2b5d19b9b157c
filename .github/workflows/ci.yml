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
  plan:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      parts: ${{ steps.plan.outputs.parts }}
      tier: ${{ steps.plan.outputs.tier }}
      seed: ${{ steps.plan.outputs.seed }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Choose the tier, and list its suites
        id: plan
        shell: bash
        run: |
          case $GITHUB_EVENT_NAME in
            schedule | workflow_dispatch) tier=deep seed=$((RANDOM << 15 | RANDOM | 1)) ;;
            *) tier=gate seed= ;;
          esac
          parts=$(.ci/suites names $tier | jq -Rc '["common"] + split(" ")')
          printf '%s\n' "tier=$tier" "seed=$seed" "parts=$parts" >> "$GITHUB_OUTPUT"

  linux:
    needs: plan
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.plan.outputs.parts) }}
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ needs.plan.outputs.tier == 'deep' && 180 || 60 }}
    # .ci/run installs Debian's packages, and its tests mount file systems and create network namespaces as root.
    container:
      image: debian:12
      options: --privileged --init
      # The tests' data. Some tests mount an overlay, whose upper layer cannot be on the container's own overlay.
      volumes:
        - /tmp
    steps:
      - name: Install the build tools
        run: |
          apt-get update
          apt-get install -y --no-install-recommends \
            bzip2 ca-certificates curl git iproute2 maven procps python3-venv unzip xz-utils zstd
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          fetch-depth: 0 # The last release is built from the history.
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
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - uses: actions/cache@v5
        with:
          # An exclusion works only at the depth of the other pattern.
          path: |
            /root/.m2/repository/*/*
            !/root/.m2/repository/io/kvorum
          key: maven-${{ matrix.part }}-${{ hashFiles('**/pom.xml') }}
          restore-keys: maven-${{ matrix.part }}-
      - name: Run the common steps or a suite
        env:
          PART: ${{ matrix.part }}
          TIER: ${{ needs.plan.outputs.tier }}
          KVORUM_SEED: ${{ needs.plan.outputs.seed }}
        # The runner changes HOME, but Maven keeps its repository in the user's real home directory.
        run: |
          export HOME=/root
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          .ci/run "$TIER" "$PART"
      - name: Show the class times
        if: ${{ !cancelled() }}
        run: cat target/ci/times.tsv || true

  quick-tier:
    strategy:
      fail-fast: false
      matrix:
        include:
          - {os: macos-15, java: 17}
          - {os: ubuntu-24.04, java: 27} # The newest JDK.
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
          cache: maven
      - run: mvn -B -ntp verify

  vulnerabilities:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - name: Check the libraries for known vulnerabilities
        run: |
          source .ci/programs
          provide osv-scanner
          .ci/advisories
