package dev.mainstay.operator.backup.take;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/** One etcd for all tests of a subclass, which only read it. Subclasses may run side by side. */
abstract class WithLiveEtcd {
  private static final Map<Class<?>, LiveEtcd> RUNNING = new ConcurrentHashMap<>();

  @BeforeAll
  static void startEtcd(@TempDir Path data, TestInfo tests) throws IOException {
    var etcd = new LiveEtcd(data, 1);
    RUNNING.put(tests.getTestClass().orElseThrow(), etcd);
    etcd.ready();
  }

  @AfterAll
  static void stopEtcd(TestInfo tests) {
    tests.getTestClass().map(RUNNING::remove).ifPresent(LiveEtcd::close);
  }

  LiveEtcd etcd() {
    return RUNNING.get(getClass());
  }
}
