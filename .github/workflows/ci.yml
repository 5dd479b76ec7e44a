name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        stage: [verify, servers, applications, boot3]
    runs-on: ubuntu-24.04
    # .ci/run installs Debian's packages. The init process reaps the processes that tests kill.
    container:
      image: buildpack-deps:bookworm
      options: --init --shm-size=1g
    timeout-minutes: 60
    env:
      LANG: C.UTF-8
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Let git read the checkout, which another user owns
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
          post-cleanup: none
      - uses: actions/cache@v4
        with:
          path: /root/.m2/repository
          key: maven-${{ matrix.stage }}-${{ hashFiles('**/pom.xml') }}
          restore-keys: maven-${{ matrix.stage }}-
      - run: .ci/run ${{ matrix.stage }}
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: test-reports-${{ matrix.stage }}
          path: |
            **/target/surefire-reports
            **/target/processes
          retention-days: 7
