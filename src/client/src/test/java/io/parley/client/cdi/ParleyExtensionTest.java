package io.parley.client.cdi;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.client.EventLog;
import io.parley.client.Parley;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.ProcessProducerField;
import jakarta.enterprise.inject.spi.configurator.BeanConfigurator;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The beans that the extension adds, with a container's events made by hand. */
class ParleyExtensionTest {
  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  private static List<Object> typesAddedBesideAFieldOf(Class<?> produced) {
    ParleyExtension extension = new ParleyExtension();
    Bean<?> bean = proxy(Bean.class, (self, method, arguments) -> Set.of(produced, Object.class));
    ProcessProducerField<?, ?> field =
        proxy(ProcessProducerField.class, (self, method, arguments) -> bean);
    extension.isMade(field);

    List<Object> types = new ArrayList<>();
    BeanConfigurator<?> configurator =
        proxy(
            BeanConfigurator.class,
            (self, method, arguments) -> {
              if (method.getName().equals("addType")) {
                types.add(arguments[0]);
              }
              return self;
            });
    extension.add(
        proxy(AfterBeanDiscovery.class, (self, method, arguments) -> configurator),
        proxy(BeanManager.class, (self, method, arguments) -> Set.of()));
    return types;
  }

  @Test
  void aProducerFieldReplacesTheConfiguredClient() {
    assertEquals(List.of(EventLog.class), typesAddedBesideAFieldOf(Parley.class));
    assertEquals(List.of(Parley.class, EventLog.class), typesAddedBesideAFieldOf(String.class));
  }
}
