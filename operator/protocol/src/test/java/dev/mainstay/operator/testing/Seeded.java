package dev.mainstay.operator.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.ArgumentsProvider;
import org.junit.jupiter.params.provider.ArgumentsSource;
import org.junit.jupiter.params.support.ParameterDeclarations;

/**
 * Runs a slow property once for each seed. {@code make verify} takes the first fifth of the seeds,
 * and {@code make test} goes on with the rest. {@code -Dseeds=100} raises their number.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Tag("seeded")
@ParameterizedTest(name = "seed {0}")
@ArgumentsSource(Seeded.Provider.class)
public @interface Seeded {
  /** The number of seeds; at least 2. */
  int value();

  int from() default 1;

  /** Gives the seeds that the system property {@code seeds.part} chooses; by default all. */
  final class Provider implements ArgumentsProvider {
    @Override
    public Stream<Arguments> provideArguments(
        ParameterDeclarations parameters, ExtensionContext context) {
      Seeded seeded = context.getRequiredTestMethod().getAnnotation(Seeded.class);
      int count = Math.max(seeded.value(), Integer.getInteger("seeds", 0));
      int first = Math.ceilDiv(count, 5);
      String part = System.getProperty("seeds.part", "all");
      return IntStream.range(part.equals("rest") ? first : 0, part.equals("first") ? first : count)
          .mapToObj(i -> Arguments.of(seeded.from() + i));
    }
  }
}
