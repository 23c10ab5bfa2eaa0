package io.parley.it;

import io.parley.it.api.ApiTest;
import io.parley.it.cluster.ClusterTest;
import java.util.Comparator;
import org.junit.jupiter.api.ClassDescriptor;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;
import org.junit.jupiter.api.Order;

/**
 * Groups test classes that share servers, so that the servers start once. API tests run first, then
 * cluster tests, then tests with their own servers. Within a group, {@link Order} goes before the
 * name.
 */
public final class ServersInTurn implements ClassOrderer {
  @Override
  public void orderClasses(ClassOrdererContext context) {
    context
        .getClassDescriptors()
        .sort(
            Comparator.comparingInt(ServersInTurn::turn)
                .thenComparingInt(
                    descriptor ->
                        descriptor
                            .findAnnotation(Order.class)
                            .map(Order::value)
                            .orElse(Order.DEFAULT))
                .thenComparing(descriptor -> descriptor.getTestClass().getSimpleName()));
  }

  private static int turn(ClassDescriptor descriptor) {
    Class<?> test = descriptor.getTestClass();
    return ApiTest.class.isAssignableFrom(test)
        ? 0
        : ClusterTest.class.isAssignableFrom(test) ? 1 : 2;
  }
}
