package io.parley.client.cdi;

import jakarta.servlet.ServletContainerInitializer;
import jakarta.servlet.ServletContext;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Registers the {@link ApplicationListener}. Servers find an initializer even in an EAR's {@code
 * lib} folder, which they do not scan for listeners.
 *
 * @hidden Public only so that the container can create it.
 * @since 1.0.0
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know the Javadoc tag for hiding.
public class ApplicationInitializer implements ServletContainerInitializer {
  @Override
  public void onStartup(@Nullable Set<Class<?>> classes, ServletContext context) {
    context.addListener(new ApplicationListener());
  }
}
