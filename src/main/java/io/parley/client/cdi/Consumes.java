package io.parley.client.cdi;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a bean method that gets all entries of the log. Each entry comes after all entries that its
 * writer had seen. The method takes a {@code List<Entry>} and runs in a server transaction.
 *
 * <p>The same transaction stores its position in the table {@code parley_cursor} (see {@link
 * io.parley.client.DatabaseCursors}). So each entry takes effect once, however many servers run the
 * application. When the method throws, the same entries come again after a while.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Consumes {
  /** The consumer group. A group handles each entry once. */
  String group();

  /** The JNDI name of the database that the method writes to. */
  String dataSource() default "java:comp/DefaultDataSource";
}
