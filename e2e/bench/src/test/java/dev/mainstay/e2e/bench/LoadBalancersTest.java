package dev.mainstay.e2e.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.mainstay.e2e.lab.LabException;
import org.junit.jupiter.api.Test;

class LoadBalancersTest {
  @Test
  void memoryIsAnonymousMemory() {
    // When, Then
    assertThat(LoadBalancers.anonymousKiB("VmRSS:\t   20000 kB\nRssAnon:\t   11264 kB\n"))
        .isEqualTo(11264);
    assertThatThrownBy(() -> LoadBalancers.anonymousKiB("VmRSS:\t 1 kB\n"))
        .isInstanceOf(LabException.class);
  }
}
