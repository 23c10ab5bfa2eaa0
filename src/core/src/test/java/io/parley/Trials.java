package io.parley;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/**
 * How many random inputs a test tries. Tests state the number for the full tier, and a run takes
 * {@code parley.trials.percent} of it.
 */
public final class Trials {
  private static final int PERCENT = Integer.getInteger("parley.trials.percent", 100);

  private Trials() {}

  /** This run's share of the full tier's trials, and at least one. */
  public static int of(int full) {
    return Math.toIntExact((full * (long) PERCENT + 99) / 100);
  }

  /** Marks a property that counts its cases, and therefore needs all its trials in every tier. */
  @Retention(RetentionPolicy.RUNTIME)
  @Target(ElementType.METHOD)
  public @interface All {}

  /** Applies the share to every jqwik property. It is registered as a service. */
  public static final class OfProperties implements AroundPropertyHook {
    private static final int JQWIK_DEFAULT = 1_000;

    @Override
    public PropagationMode propagateTo() {
      return PropagationMode.ALL_DESCENDANTS;
    }

    @Override
    public PropertyExecutionResult aroundProperty(
        PropertyLifecycleContext context, PropertyExecutor property) {
      if (PERCENT != 100 && context.findAnnotation(All.class).isEmpty()) {
        context.attributes().setTries(of(context.attributes().tries().orElse(JQWIK_DEFAULT)));
      }
      return property.execute();
    }
  }
}
