# Weekly pull requests for the Java libraries and the workflows' actions. Debian's packages need no entry,
# because each build without a cache takes the current ones.
version: 2
updates:
- package-ecosystem: maven
  directory: /
  schedule:
    interval: weekly
  groups:
    # gRPC supports only the lines of Netty and Protobuf that it was built with.
    etcd-client:
      patterns: ["io.grpc:*", "io.netty:*", "com.google.protobuf:*"]
    patches:
      update-types: [patch]
- package-ecosystem: github-actions
  directories: [/, /.github/actions/prepare-runner]
  schedule:
    interval: weekly
  groups:
    actions:
      patterns: ["*"]
