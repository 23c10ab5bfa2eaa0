package io.parley.embedded.internal;

import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.hibernate.boot.registry.classloading.internal.ClassLoaderServiceImpl;
import org.hibernate.boot.registry.classloading.spi.ClassLoaderService;
import org.hibernate.boot.registry.classloading.spi.ClassLoadingException;
import org.hibernate.jpa.boot.internal.EntityManagerFactoryBuilderImpl;
import org.hibernate.jpa.boot.spi.PersistenceUnitDescriptor;
import org.jspecify.annotations.Nullable;

/**
 * Keeps Hibernate from what is meant for the application's own. It would search the system class
 * loader for plugins and mappings, and take its first settings from the system properties.
 */
final class OwnHibernate extends ClassLoaderServiceImpl {
  private static final ClassLoader OWN = OwnHibernate.class.getClassLoader();

  private OwnHibernate() {
    super(OWN);
  }

  static EntityManagerFactoryBuilderImpl builder(
      PersistenceUnitDescriptor unit, Map<String, Object> settings) {
    Consumer<EntityManagerFactoryBuilderImpl.MergedSettings> fromNothing =
        first -> first.getConfigurationValues().clear();
    try {
      // Each public constructor takes only one of the last two arguments.
      Constructor<EntityManagerFactoryBuilderImpl> whole =
          EntityManagerFactoryBuilderImpl.class.getDeclaredConstructor(
              PersistenceUnitDescriptor.class,
              Map.class,
              ClassLoader.class,
              ClassLoaderService.class,
              Consumer.class);
      whole.setAccessible(true);
      return whole.newInstance(unit, settings, null, new OwnHibernate(), fromNothing);
    } catch (InvocationTargetException e) {
      throw new IllegalStateException("Hibernate cannot start: " + e.getCause(), e.getCause());
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("This Hibernate has another builder", e);
    }
  }

  /** The node needs none, not even the one that generates proxies. */
  @Override
  public <S> Collection<S> loadJavaServices(Class<S> contract) {
    return List.of();
  }

  @Override
  @SuppressWarnings("unchecked")
  public <T> Class<T> classForName(String name) {
    try {
      return (Class<T>) Class.forName(name, true, OWN);
    } catch (ClassNotFoundException | LinkageError e) {
      throw new ClassLoadingException("The node has no class " + name, e);
    }
  }

  @Override
  public @Nullable URL locateResource(String name) {
    return OWN.getResource(name);
  }

  @Override
  public @Nullable InputStream locateResourceStream(String name) {
    return OWN.getResourceAsStream(name);
  }

  @Override
  public List<URL> locateResources(String name) {
    return Stream.ofNullable(locateResource(name)).toList();
  }
}
