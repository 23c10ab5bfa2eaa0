/** What differs between a launch from a build and one from the distribution. */
@NullMarked
package io.parley.run.launch;

import org.jspecify.annotations.NullMarked;
