package io.parley.client.cdi;

import jakarta.enterprise.context.control.RequestContextController;
import jakarta.enterprise.context.spi.CreationalContext;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;

/** Calls the methods of one bean. */
@FunctionalInterface
interface BeanCalls {
  /** Throws what the method throws. */
  void call(Method method, Object... arguments) throws Exception;

  /** Gives each call a request context, and a dependent bean a new instance. */
  static BeanCalls of(BeanManager beans, Bean<?> bean) {
    return (method, arguments) -> {
      RequestContextController request =
          beans.createInstance().select(RequestContextController.class).get();
      boolean activatedHere = request.activate();
      CreationalContext<?> context = beans.createCreationalContext(bean);
      try {
        method.invoke(beans.getReference(bean, bean.getBeanClass(), context), arguments);
      } catch (InvocationTargetException e) {
        if (e.getCause() instanceof Error error) {
          throw error;
        }
        throw e.getCause() instanceof Exception cause ? cause : e;
      } finally {
        context.release();
        if (activatedHere) {
          request.deactivate();
        }
      }
    };
  }
}
