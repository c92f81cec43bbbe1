package dev.mainstay.operator.pool.assign;

import dev.mainstay.operator.protocol.pool.ServicePort;
import dev.mainstay.operator.protocol.pool.ServicePort.Protocol;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import java.util.AbstractList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The sorted ports of a Service in four bytes each, because it may have thousands. */
public final class PortList extends AbstractList<ServicePort> {
  private static final List<Protocol> PROTOCOLS = List.of(Protocol.values());

  private final int[] packed;

  public PortList(Stream<ServicePort> ports) {
    packed =
        ports
            .mapToInt(p -> p.number() * PROTOCOLS.size() + PROTOCOLS.indexOf(p.protocol()))
            .sorted()
            .toArray();
  }

  /** An entry of {@code spec.ports}. */
  public static ServicePort port(int number, @Nullable String protocol) {
    return new ServicePort(protocol == null ? Protocol.TCP : Protocol.valueOf(protocol), number);
  }

  @Override
  public ServicePort get(int index) {
    return new ServicePort(
        PROTOCOLS.get(packed[index] % PROTOCOLS.size()), packed[index] / PROTOCOLS.size());
  }

  @Override
  public int size() {
    return packed.length;
  }

  /** A view for {@code spec.ports}, which makes each entry when it is read. */
  public List<io.fabric8.kubernetes.api.model.ServicePort> asSpec() {
    return new SpecView();
  }

  /** Does not copy a view of {@link #asSpec}. */
  static PortList of(ServiceSpec spec) {
    return spec.getPorts() instanceof SpecView view
        ? view.source()
        : new PortList(spec.getPorts().stream().map(p -> port(p.getPort(), p.getProtocol())));
  }

  private final class SpecView extends AbstractList<io.fabric8.kubernetes.api.model.ServicePort> {
    PortList source() {
      return PortList.this;
    }

    @Override
    public io.fabric8.kubernetes.api.model.ServicePort get(int index) {
      ServicePort port = source().get(index);
      return new ServicePortBuilder()
          .withPort(port.number())
          .withProtocol(port.protocol().name())
          .build();
    }

    @Override
    public int size() {
      return packed.length;
    }
  }
}
