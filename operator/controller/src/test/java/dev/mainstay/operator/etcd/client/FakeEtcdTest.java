package dev.mainstay.operator.etcd.client;

import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.mainstay.operator.etcd.client.FakeEtcd.Mode;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

class FakeEtcdTest {
  @Test
  void portOfAKilledMemberIsFreeAtOnce() throws Exception {
    InetAddress host = InetAddress.ofLiteral(FakeEtcd.host(1));
    try (var etcd = FakeEtcd.of(Mode.UP, Mode.UP)) {
      for (int i = 0; i < 20; i++) {
        etcd.kill(1);
        assertThatNoException().isThrownBy(() -> new ServerSocket(etcd.port(), 1, host).close());
        etcd.start(1);
      }
    }
  }
}
