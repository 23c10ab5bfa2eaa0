/** Creates the tables that the client keeps in an application's database. */
@NullMarked
package io.parley.client.internal.database;

import org.jspecify.annotations.NullMarked;
