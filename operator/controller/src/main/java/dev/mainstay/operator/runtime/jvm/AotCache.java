package dev.mainstay.operator.runtime.jvm;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Optional;

/** Checks whether the JVM uses the class cache that is part of the image. */
public final class AotCache {
  private static final String OPTION = "-XX:AOTCache=";

  private AotCache() {}

  /** A warning if the JVM does not use the cache that it was given; otherwise empty. */
  public static Optional<String> complaint() {
    return complaint(
        ManagementFactory.getRuntimeMXBean().getInputArguments(),
        System.getProperty("java.vm.info", ""));
  }

  /** {@code mode}: the last line of {@code java -version}. */
  public static Optional<String> complaint(List<String> arguments, String mode) {
    // The given cache replaces the JDK's own archive. So "sharing" means that the given one is in
    // use.
    return mode.contains("sharing")
        ? Optional.empty()
        : arguments.stream()
            .filter(argument -> argument.startsWith(OPTION))
            .findFirst()
            .map(
                argument ->
                    "AOT cache %s does not fit the JVM's options or files and is not used: startup"
                            .formatted(argument.substring(OPTION.length()))
                        + " takes twice the CPU time. -Xlog:aot in JDK_JAVA_OPTIONS shows why.");
  }
}
