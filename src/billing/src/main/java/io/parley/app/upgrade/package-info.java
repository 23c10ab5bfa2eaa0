/** The {@link io.parley.app.upgrade.Upgrade} step of the applications. */
@NullMarked
package io.parley.app.upgrade;

import org.jspecify.annotations.NullMarked;
