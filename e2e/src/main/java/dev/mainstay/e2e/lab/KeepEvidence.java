package dev.mainstay.e2e.lab;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.opentest4j.TestAbortedException;

/**
 * Keeps the {@link Evidence} of a failed test, and names its folder in the failure. It handles the
 * exception, because a {@code TestWatcher} is only called after the test's clean-up.
 */
final class KeepEvidence
    implements BeforeAllCallback,
        BeforeEachCallback,
        TestExecutionExceptionHandler,
        LifecycleMethodExecutionExceptionHandler {

  @Override
  public void beforeAll(ExtensionContext context) {
    Evidence.begin(name(context));
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    Evidence.begin(name(context));
  }

  @Override
  public void handleTestExecutionException(ExtensionContext context, Throwable failure)
      throws Throwable {
    throw withEvidence(failure);
  }

  @Override
  public void handleBeforeAllMethodExecutionException(ExtensionContext context, Throwable failure)
      throws Throwable {
    throw withEvidence(failure);
  }

  @Override
  public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable failure)
      throws Throwable {
    throw withEvidence(failure);
  }

  @Override
  public void handleAfterEachMethodExecutionException(ExtensionContext context, Throwable failure)
      throws Throwable {
    throw withEvidence(failure);
  }

  @Override
  public void handleAfterAllMethodExecutionException(ExtensionContext context, Throwable failure)
      throws Throwable {
    throw withEvidence(failure);
  }

  private static String name(ExtensionContext context) {
    return context.getRequiredTestClass().getSimpleName()
        + context.getTestMethod().map(method -> "." + method.getName()).orElse("");
  }

  private static Throwable withEvidence(Throwable failure) {
    Optional<Path> folder =
        failure instanceof TestAbortedException ? Optional.empty() : Evidence.keep();
    if (folder.isEmpty()) {
      return failure;
    }
    var trace = new StringWriter();
    failure.printStackTrace(new PrintWriter(trace));
    // A test and its clean-up may both fail.
    new EvidenceFolder(folder.get())
        .write("failure-" + System.currentTimeMillis() + ".txt", trace.toString());
    var named = new AssertionError("see " + folder.get() + "\n" + failure, failure);
    named.setStackTrace(failure.getStackTrace());
    return named;
  }
}
