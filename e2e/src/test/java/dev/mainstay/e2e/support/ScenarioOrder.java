package dev.mainstay.e2e.support;

import java.util.Comparator;
import org.junit.jupiter.api.ClassDescriptor;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;

/**
 * Runs the classes *IT first, because the lab's own test needs a machine without another cluster.
 * Scenarios share clusters, so their order is fixed too: from Z to A, whatever their package is.
 */
public final class ScenarioOrder implements ClassOrderer {
  @Override
  public void orderClasses(ClassOrdererContext context) {
    Comparator<String> byName =
        Comparator.comparing((String name) -> !name.endsWith("IT"))
            .thenComparing(Comparator.reverseOrder());
    context
        .getClassDescriptors()
        .sort(
            Comparator.comparing((ClassDescriptor c) -> c.getTestClass().getSimpleName(), byName));
  }
}
