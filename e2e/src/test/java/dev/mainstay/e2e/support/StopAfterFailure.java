package dev.mainstay.e2e.support;

import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;

/**
 * For tests that build on each other. After a failure, each later one would wait minutes in vain.
 */
public final class StopAfterFailure implements TestWatcher, ExecutionCondition {
  private ConditionEvaluationResult next = ConditionEvaluationResult.enabled("no test has failed");

  @Override
  public void testFailed(ExtensionContext context, Throwable cause) {
    next = ConditionEvaluationResult.disabled(context.getDisplayName() + " has failed before it");
  }

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    return next;
  }
}
