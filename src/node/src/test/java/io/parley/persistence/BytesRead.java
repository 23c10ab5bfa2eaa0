package io.parley.persistence;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.util.Set;

/** Counts the bytes of binary columns that are read through a data source. */
final class BytesRead {
  private static final Set<Class<?>> WATCHED =
      Set.of(Connection.class, PreparedStatement.class, ResultSet.class);

  private long bytes;

  /** Wraps a JDBC object, and those that it returns. */
  <T> T watch(Class<T> type, Object target) {
    return type.cast(
        Proxy.newProxyInstance(
            BytesRead.class.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              try {
                Object result = method.invoke(target, arguments);
                bytes += result instanceof byte[] read ? read.length : 0;
                return result != null && WATCHED.contains(method.getReturnType())
                    ? watch(method.getReturnType(), result)
                    : result;
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            }));
  }

  /** The bytes since the last call. */
  long take() {
    long taken = bytes;
    bytes = 0;
    return taken;
  }
}
