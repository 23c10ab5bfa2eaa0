/** What views need of the database beside their indexes. */
@NullMarked
package io.parley.persistence.view;

import org.jspecify.annotations.NullMarked;
