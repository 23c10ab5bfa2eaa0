/**
 * A durable, gossiping node in the application's JVM. Begin with {@link
 * io.parley.embedded.ParleyNode}.
 */
@NullMarked
package io.parley.embedded;

import org.jspecify.annotations.NullMarked;
