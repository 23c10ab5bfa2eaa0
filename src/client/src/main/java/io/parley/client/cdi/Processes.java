package io.parley.client.cdi;

import io.parley.client.ProcessorBuilder;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes a bean a {@link io.parley.client.Processor} while its application is deployed. The bean's
 * static {@link io.parley.client.State} fields declare the states.
 *
 * <pre>
 * static final State&lt;Long&gt; ORDERS = State.of("orders", Codec.longs());
 *
 * &#64;Processes(group = "sales", streams = "orders")
 * public void count(Entry entry, Partition partition) {
 *   partition.state(ORDERS).merge(entry.key().orElseThrow(), 1L, Long::sum);
 * }
 * </pre>
 *
 * <p>To follow corrections, take an {@link io.parley.client.EventChange} in place of the entry.
 * Otherwise the processor ends at one, unless the method is {@link SkipCorrections}. A processor
 * that fails starts again, unless its group was deleted.
 *
 * <p>Each call has a request context and no transaction. Each entry affects the states exactly
 * once; other effects happen at least once. For exactly once in a database, use {@link Consumes}.
 *
 * @since 1.0.0
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Processes {
  /** The consumer group. The servers that run this bean share its partitions. */
  String group();

  /** Names or {@linkplain io.parley.client.Parley#streams patterns} of streams; all by default. */
  String[] streams() default {};

  /** A duration such as {@code 1s}; see {@link ProcessorBuilder#checkpointInterval}. */
  String checkpointInterval() default "";

  /**
   * The JNDI name of a managed executor or thread factory. A processor occupies two threads until
   * undeployment, so a few would exhaust a server's default executor.
   */
  String executor() default "java:comp/DefaultManagedThreadFactory";

  /**
   * A bean implements this to set further options, such as partitions or a listener.
   *
   * @since 1.0.0
   */
  interface Configurer {
    /** Called once at deployment, after the annotation has been applied. Must not start it. */
    void configure(ProcessorBuilder processor);
  }
}
