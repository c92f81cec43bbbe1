package dev.mainstay.e2e.parts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.commons.support.AnnotationSupport.findAnnotatedMethods;
import static org.junit.platform.commons.support.AnnotationSupport.findRepeatableAnnotations;
import static org.junit.platform.commons.support.HierarchyTraversalMode.TOP_DOWN;
import static org.junit.platform.commons.support.ReflectionSupport.streamAllClassesInPackage;

import dev.mainstay.e2e.Checkout;
import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.annotation.Testable;

class PartsListTest {
  @Test
  void everyTestIsInExactlyOnePart() throws IOException {
    // Given
    List<String> tests =
        streamAllClassesInPackage("dev.mainstay.e2e", _ -> true, name -> name.matches(".*(E2E|IT)"))
            .flatMap(PartsListTest::kinds)
            .toList();

    // When
    List<String> listed = new ArrayList<>();
    String kind = "";
    for (String line : lines()) {
      if (line.startsWith(" ")) {
        for (String name : line.strip().split(" +", -1)) {
          listed.add(name + " in a " + kind + " part");
        }
      } else {
        kind = line.split(" +", -1)[1];
      }
    }

    // Then
    assertThat(listed).as("e2e/parts.txt").containsExactlyInAnyOrderElementsOf(tests);
  }

  @Test
  void everyPartHasItsOwnName() throws IOException {
    assertThat(lines().stream().filter(line -> !line.startsWith(" ")))
        .allMatch(line -> line.matches("[a-z][a-z0-9-]* (quick|slow)( [a-z0-9-]+)*"))
        .map(line -> line.substring(0, line.indexOf(' ')))
        .doesNotHaveDuplicates();
  }

  private static List<String> lines() throws IOException {
    return Files.readAllLines(Checkout.root().resolve("e2e/parts.txt")).stream()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .toList();
  }

  private static Stream<String> kinds(Class<?> type) {
    return findAnnotatedMethods(type, Testable.class, TOP_DOWN).stream()
        .map(method -> isSlow(type) || isSlow(method) ? "slow" : "quick")
        .distinct()
        .map(kind -> type.getSimpleName() + " in a " + kind + " part");
  }

  private static boolean isSlow(AnnotatedElement test) {
    return findRepeatableAnnotations(test, Tag.class).stream()
        .anyMatch(tag -> tag.value().equals("whole"));
  }
}
