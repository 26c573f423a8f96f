# Pushing a tag such as v1.2.3 builds that version's packages and bootable image, and publishes them
# with their checksums and sources.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    container:
      image: debian:bookworm
      # The packages for Debian 13 and the image are built in chroots.
      options: --privileged --init
    env:
      CI: "true"
    steps:
      - run: apt-get update && apt-get install -y ca-certificates git make
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0
          persist-credentials: false
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - name: The tag names this version
        run: grep -F "KALPIS_VERSION \"${GITHUB_REF_NAME#v}\"" common/base/version.h
      - run: make release IMAGE=1
      - run: debian/flatten.sh build/release
      - uses: actions/upload-artifact@v4
        with:
          name: release
          path: build/release
          compression-level: 0
          retention-days: 1

  # Only this job may write to the repository, and it runs none of the project's code.
  publish:
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 60
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: release
      - run: sha256sum --check --quiet SHA256SUMS
      - run: >-
          gh release create "$GITHUB_REF_NAME" --verify-tag --title "Kalpis ${GITHUB_REF_NAME#v}"
          --notes-file CHANGES ./*
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
