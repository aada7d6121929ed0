name: Test

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
  workflow_dispatch:
    inputs:
      full:
        description: Run ./dev test full
        type: boolean

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    # ./dev installs the browsers from Debian's packages. Ubuntu has Chromium and Firefox only as snaps.
    container:
      image: rust:1.95-bookworm
      options: --init --shm-size=2g
    env:
      CARGO_INCREMENTAL: "0"
      # Firefox refuses to run as root in another user's home folder.
      HOME: /root
    steps:
      - uses: actions/checkout@v5
      # The bundlers need a newer Node.js than Debian's.
      - uses: actions/setup-node@v5
        with:
          node-version: 22
      - run: ./dev test
      - run: ./dev test ${{ inputs.full && 'full' || 'release' }}
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: logs-and-screenshots
          path: |
            target/dev-logs/
            target/e2e/*.png
