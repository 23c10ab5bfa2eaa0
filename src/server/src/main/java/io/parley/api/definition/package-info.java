/** Lists, reads, stores and deletes named definitions of any kind. */
@NullMarked
package io.parley.api.definition;

import org.jspecify.annotations.NullMarked;
