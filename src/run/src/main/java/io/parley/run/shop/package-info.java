/** Links the shops of the run command and writes sample data, all through the HTTP API. */
@NullMarked
package io.parley.run.shop;

import org.jspecify.annotations.NullMarked;
