package io.parley.client.cdi;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a bean method that gets the entries of the log, or of some streams. Each entry comes after
 * all entries that its writer had seen. The method takes a {@code List<Entry>}, or a list of {@link
 * io.parley.client.EventChange} to follow corrections, and runs in a server transaction.
 *
 * <p>The same transaction stores its position in the table {@code parley_cursor} (see {@link
 * io.parley.client.DatabaseCursors}). So each entry takes effect once <b>in that database</b>.
 * Servers that have a database each all handle every entry, and all but the first log a warning; to
 * share the work among them, use {@link Processes}. When the method throws, the same entries come
 * again after a while.
 *
 * <p>The method stops at a correction that it does not follow, and if entries have expired before
 * it has read them. See {@link SkipCorrections} and {@link SkipExpired}.
 *
 * @since 1.0.0
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Consumes {
  /** The name of its cursor in the database. It is no consumer group of the nodes. */
  String group();

  /**
   * Names or {@linkplain io.parley.client.Parley#streams patterns} of streams; all by default. A
   * group that gains a stream does not get the entries before its cursor.
   */
  String[] streams() default {};

  /**
   * The JNDI name of the database that the method writes to. The deployment fails if it is in
   * memory, as WildFly's default one is.
   */
  String dataSource() default "java:comp/DefaultDataSource";
}
