/**
 * Checks a downloaded state or chunk of a checkpoint against a combined root, without a server: the
 * command {@code java -cp parley-classes.jar io.parley.verify.Verify}.
 *
 * <p>Plain Java; may use {@code checkpoint}, {@code replica}, {@code crdt}, {@code merkle} and
 * {@code java.*}; only {@code cli} uses it. A user should have to trust only one jar and a JDK. So
 * this package has its own strict JSON parser. It refuses input that two parsers might read
 * differently.
 */
@NullMarked
package io.parley.verify;

import org.jspecify.annotations.NullMarked;
