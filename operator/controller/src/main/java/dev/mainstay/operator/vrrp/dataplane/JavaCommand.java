package dev.mainstay.operator.vrrp.dataplane;

import java.util.stream.Stream;

/**
 * Starts the JVM of Mainstay's image without options from the pod's environment. A policy engine
 * may add or replace any variable, and the JVM does not start with a Java agent or a second
 * collector.
 */
public final class JavaCommand {
  static final String JAVA = "/opt/java/bin/java";

  private JavaCommand() {}

  /** A container's command. {@code options} replace those of the operator, which the image has. */
  public static String[] of(String options, String... arguments) {
    return Stream.concat(
            Stream.of(
                "/usr/bin/env",
                "-u",
                "JAVA_TOOL_OPTIONS",
                "-u",
                "_JAVA_OPTIONS",
                "JDK_JAVA_OPTIONS=" + options,
                JAVA),
            Stream.of(arguments))
        .toArray(String[]::new);
  }
}
