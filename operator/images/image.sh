# Builds one image from one folder; sourced by build.sh, after platform.sh.
# An image whose build context has not changed is kept: its label holds the context's SHA-256.
# Works with the builder of Docker 20.10; the host's CA bundle and proxy settings are handed in.

context_label=dev.mainstay.context-sha256

ca_bundle() {
  local file
  for file in "${SSL_CERT_FILE:-}" /etc/ssl/certs/ca-certificates.crt /etc/pki/tls/certs/ca-bundle.crt /etc/ssl/cert.pem; do
    if [[ -n $file && -r $file ]]; then
      echo "$file"
      return
    fi
  done
  echo "no CA bundle found on this host; set SSL_CERT_FILE" >&2
  return 1
}

# build IMAGE DIRECTORY: the directory is the context. It gets the CA bundle, which is not part of the hash,
# because it changes nothing in the image.
build() {
  local image=$1 context=$2 base hash old name built args started=$SECONDS
  base=$(provide_base)
  hash=$( (cd "$context" && sha256_of_files . && echo "$base${NO_AOT:+ without AOT}${ALLOW_UNTESTED:+ untested}" && docker image inspect -f '{{.Id}}' "$base") | sha256)
  old=$(docker image inspect -f "{{index .Config.Labels \"$context_label\"}}" "$image" 2>/dev/null || true)
  if [[ $old == "$hash" && -z ${NO_CACHE:-} ]]; then
    echo "$image for $(platform_of "$image") is up to date"
    return
  fi
  cp "$(ca_bundle)" "$context/ca-certificates.crt"
  # The image keeps these modes, and its programs do not run as the files' owner.
  chmod -R a+rX,go-w "$context"
  args=(--label "$context_label=$hash" --build-arg "BASE=$base" ${NO_CACHE:+--no-cache} ${NO_AOT:+--build-arg "NO_AOT=1"})
  for name in ALLOW_UNTESTED http_proxy https_proxy no_proxy HTTP_PROXY HTTPS_PROXY NO_PROXY; do
    [[ -z ${!name:-} ]] || args+=(--build-arg "$name")
  done
  [[ -z $platform ]] || args+=(--platform "$platform")
  # Not with -q: BuildKit would then hide the output of a step that fails.
  if ! docker build --force-rm "${args[@]}" -t "$image" "$context" >&2; then
    echo "$image: build failed" >&2
    return 1
  fi
  built=$(platform_of "$image")
  if [[ $built != "${platform:-$built}" ]]; then
    docker rmi "$image" >/dev/null
    echo "Docker has built $image for $built and not for $platform. Install Docker's buildx, or build on such a machine." >&2
    return 1
  fi
  echo "$image built for $built in $((SECONDS - started)) s"
}
