# Builds a release on both architectures, and publishes it. It starts when a tag such as v1.2.3 is pushed.
name: release
on:
  push:
    tags: ["v*"]

# The build runs Maven's plugins and Debian's scripts, so only the job "publish" may write or sign.
permissions:
  contents: read

jobs:
  build:
    strategy:
      matrix:
        include:
        - {arch: amd64, runner: ubuntu-24.04}
        - {arch: arm64, runner: ubuntu-24.04-arm}
    runs-on: ${{ matrix.runner }}
    steps:
    - uses: actions/checkout@v4
    - uses: azure/setup-helm@v4 # for the plain manifests
    - name: Write dist/
      run: |
        # The name of an image has no capital letters.
        make release VERSION="${GITHUB_REF_NAME#v}" REGISTRY="ghcr.io/${GITHUB_REPOSITORY_OWNER,,}"
    - uses: actions/upload-artifact@v4
      with:
        name: dist-${{ matrix.arch }}
        path: dist/

  publish:
    needs: build
    runs-on: ubuntu-24.04
    permissions:
      contents: write
      packages: write
      id-token: write # for the signatures
    steps:
    - uses: actions/checkout@v4
    - uses: actions/download-artifact@v4
      with:
        pattern: dist-*
        path: all
    - uses: sigstore/cosign-installer@v3
    - uses: azure/setup-helm@v4
    - name: Push both images and the chart, and sign
      run: |
        mkdir dist
        cp all/dist-arm64/* dist/
        cp all/dist-amd64/* dist/
        (cd dist && rm SHA256SUMS && sha256sum -- * >SHA256SUMS)
        (cd dist && cosign sign-blob --yes --bundle SHA256SUMS.bundle SHA256SUMS)
        version="${GITHUB_REF_NAME#v}"
        REGISTRY="ghcr.io/${GITHUB_REPOSITORY_OWNER,,}"
        image="$REGISTRY/mainstay:$version"
        echo "${{ secrets.GITHUB_TOKEN }}" | docker login ghcr.io -u "$GITHUB_ACTOR" --password-stdin
        for arch in amd64 arm64; do
          docker load -i "dist/mainstay-$version-image-$arch.tar.gz"
          docker tag "$image" "$image-$arch"
          docker push "$image-$arch"
        done
        docker buildx imagetools create -t "$image" "$image-amd64" "$image-arm64"
        cosign sign --yes "$image"
        make push-chart REGISTRY="$REGISTRY"
        cosign sign --yes "$REGISTRY/charts/mainstay:$version"
    - name: Publish the files
      env:
        GH_TOKEN: ${{ github.token }}
      run: |
        if [[ $GITHUB_REF_NAME == *-* ]]; then kind=--prerelease; else kind=--latest; fi
        gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" "$kind" \
          --title "Mainstay ${GITHUB_REF_NAME#v}" --notes-file dist/RELEASE_NOTES.md dist/*
