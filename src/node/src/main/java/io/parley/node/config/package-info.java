/**
 * What can be configured: names, defaults and bounds of all settings, and the limits that follow
 * from them.
 *
 * <p>Uses only {@code error}.
 */
@NullMarked
package io.parley.node.config;

import org.jspecify.annotations.NullMarked;
