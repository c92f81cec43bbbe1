package dev.mainstay.e2e.schema;

/** Invalid endpoints for the tests in the lab cluster and in k3s. */
public final class BadEndpoint {
  /** Columns: address, port, interface, part of the API server's error message. */
  static final String REFUSED =
      """
      127.0.0.1,       7443,  '',                 not a usable unicast address
      224.0.0.18,      7443,  '',                 not a usable unicast address
      169.254.1.1,     7443,  '',                 not a usable unicast address
      0.0.0.0,         7443,  '',                 not a usable unicast address
      255.255.255.255, 7443,  '',                 not a usable unicast address
      010.0.0.1,       7443,  '',                 not a usable unicast address
      172.30.0.999,    7443,  '',                 not a usable unicast address
      ::ffff:10.0.0.1, 7443,  '',                 it is IPv4-mapped
      fe80::1%eth0,    7443,  '',                 it is link-local
      ::,              7443,  '',                 spec.virtualIPs
      172.30.0.101/24, 7443,  '',                 no prefix length
      192.168.100.100/24,       7443, '',         no prefix length
      k8s-api.example.com,      7443, '',         an IP address and not a name
      https://192.0.2.100:6443, 7443, '',         an IP address and not a URL
      192.168.100.100:6443,     7443, '',         with no port
      2001:DB8::100,            7443, '',         Write 2001:db8::100
      2001:db8:0:0:0:0:0:100,   7443, '',         Write 2001:db8::100
      2001:0db8::0100,          7443, '',         Write 2001:db8::100
      [2001:db8::100],          7443, '',         no brackets
      [2001:db8::100]:6443,     7443, '',         no brackets and no port
      https://[2001:db8::100],  7443, '',         an IP address and not a URL
      2001:db8::100%eth0,       7443, '',         with no zone
      2001:db8::100/64,         7443, '',         no prefix length
      FE80::1,                  7443, '',         it is link-local
      ff02::12,                 7443, '',         it is multicast
      ::ffff:a00:1,             7443, '',         it is IPv4-mapped
      ::1,                      7443, '',         it is loopback
      ::,                       7443, '',         it is unspecified
      2001:db8::1::2,           7443, '',         it is malformed
      '192.0.2.1, fd00::1',     7443, '',         one address in each entry
      '192.0.2.1, 192.0.2.2',   7443, '',         one address in each entry
      192.168.001.010,          7443, '',         no leading zeros
      172.30.0.101,    7443,  enp1s0.100@enp1s0,  without a suffix that starts with @
      172.30.0.101,    31000, '',                 30000-60999
      172.30.0.101,    0,     '',                 spec.port
      172.30.0.101,    65536, '',                 spec.port
      172.30.0.101,    22,    '',                 below 1024
      172.30.0.101,    9443,  '',                 9430-9519
      172.30.0.101,    7443,  'eth0; reboot',     spec.virtualIPs
      172.30.0.101,    7443,  '../x',             spec.virtualIPs
      172.30.0.101,    7443,  'enx0011223344556', spec.virtualIPs
      172.30.0.101,    7443,  'lo',               interface lo reaches no other node
      """;

  /**
   * Columns: fields of a spec, part of the API server's error message. {@link #unescaped} replaces
   * {@code _n}, {@code _0} and {@code _u} by control characters.
   */
  static final String REFUSED_FIELDS =
      """
      'virtualIPs: [{address: 172.30.0.101, preferredNode: "cp-1_n}"}]',             preferredNode
      'virtualIPs: [{address: 172.30.0.101, preferredNode: "CP-1"}]',                in lower case
      'virtualIPs: [{address: 172.30.0.101, interface: "eth0_n}"}]',                 interface
      'virtualIPs: [{address: 172.30.0.101, interface: "eth0_0"}]',                  interface
      'virtualIPs: [{address: 172.30.0.101, interface: "~SEQ(a,1,9)"}]',             interface
      'virtualIPs: [{address: 172.30.0.101, interface: "$X=1"}]',                    interface
      'virtualIPs: [{address: 172.30.0.101}, {address: 172.30.0.101}]',              duplicate
      'virtualIPs: [{address: "fd00::1"}, {address: "fd00::1"}]',                    duplicate
      'virtualIPs: [{address: "fd00::1"}, {address: "fd00:0::1"}]',                  list it only once
      'kubeVip: {bgp: {asn: 1, peers: [{address: "fd00::1", asn: 2}]}}',             IPv6 is not supported
      'virtualIPs: []',                                                              virtualIPs
      'healthCheck: {path: "/readyz_nlua-load /x"}',                                 healthCheck.path
      'healthCheck: {path: "/readyz_u"}',                                            healthCheck.path
      'healthCheck: {path: "/readyz ${HOME}"}',                                      healthCheck.path
      'healthCheck: {path: "/metrics"}',                                             healthCheck.path
      'healthCheck: {path: "/readyz?verbose"}',                                      no query
      'kubeVip: {bgp: {asn: 1, peers: [{address: 192.168.100.254/24, asn: 2}]}}',    no prefix length
      'kubeVip: {bgp: {asn: 1, peers: [{address: 192.0.2.1, asn: 2, passwordSecret: a/b}]}}', of the Secret alone
      'healthCheck: {intervalMillis: 100}',                                          intervalMillis
      'healthCheck: {fall: 0}',                                                      fall
      'healthCheck: {rise: 11}',                                                     rise
      'healthCheck: {timeoutMillis: 99}',                                            timeoutMillis
      'loadBalancer: {algorithm: source}',                                           algorithm
      'loadBalancer: {maxConnections: 100001}',                                      maxConnections
      'loadBalancer: {timeouts: {connectMillis: 10}}',                               connectMillis
      'loadBalancer: {timeouts: {idleSeconds: 1}}',                                  idleSeconds
      'loadBalancer: {timeouts: {closeSeconds: 0}}',                                 closeSeconds
      'failover: {profile: Turbo}',                                                  profile
      'failover: {preempt: "yes"}',                                                  preempt
      'haproxyKeepalived: {virtualRouterId: 256}',                                   virtualRouterId
      'haproxyKeepalived: {images: {haproxy: "mainstay/dataplane"}}',                has no tag or digest
      'haproxyKeepalived: {images: {haproxy: "a:1_n  hostPID: true"}}',              images.haproxy
      'haproxyKeepalived: {images: {keepalived: "A:1"}}',                            images.keepalived
      'nodeSelector: {matchLabels: {role: "cp_n"}}',                                 matchLabels
      'nodeSelector: {matchLabels: {}}',                                             matchLabels
      'paused: 1',                                                                   paused
      """;

  /** A spec, and a correction of it. */
  static final String CORRECTIONS =
      """
      'port: 7443',                               'port: 7444'
      'nodeSelector: {matchLabels: {a: b}}',      'nodeSelector: {matchLabels: {a: c}}'
      'nodeSelector: {matchLabels: {a: b}}',      'port: 6443'
      'port: 6443',                               'nodeSelector: {matchLabels: {a: b}}'
      'haproxyKeepalived: {virtualRouterId: 60}', 'haproxyKeepalived: {virtualRouterId: 61}'
      'virtualIPs: [{address: 172.30.0.101, interface: ens192}]', 'virtualIPs: [{address: 172.30.0.101, interface: eth0}]'
      'virtualIPs: [{address: 172.30.0.101, interface: ens192}]', 'virtualIPs: [{address: 172.30.0.101}]'
      'provider: KubeVip, kubeVip: {bgp: {asn: 1, peers: [{address: 172.30.0.1, asn: 2}]}}', 'provider: HAProxyKeepalived'
      """;

  private BadEndpoint() {}

  /** Returns an endpoint with this address, and with an interface unless {@code nic} is empty. */
  public static String yaml(String address, int port, String nic) {
    return yaml(
        "port: %d, virtualIPs: [{address: \"%s\"%s}]"
            .formatted(port, address, nic.isEmpty() ? "" : ", interface: \"" + nic + "\""));
  }

  /** Returns an endpoint with these fields of the spec. Adds an address if they contain none. */
  public static String yaml(String fields) {
    return """
        apiVersion: mainstay.dev/v1alpha1
        kind: ControlPlaneEndpoint
        metadata: {name: bad}
        spec: {%s%s}
        """
        .formatted(
            fields, fields.contains("virtualIPs") ? "" : ", virtualIPs: [{address: 172.30.0.101}]");
  }

  /** Inserts control characters as YAML escapes, because the tables above cannot contain them. */
  static String unescaped(String field) {
    return field.replace("_n", "\\n").replace("_0", "\\0").replace("_u", "\\u2028");
  }
}
