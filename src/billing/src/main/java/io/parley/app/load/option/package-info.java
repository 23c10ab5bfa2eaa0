/** What the user says about a file, and the problems that ask the user to say more. */
@NullMarked
package io.parley.app.load.option;

import org.jspecify.annotations.NullMarked;
