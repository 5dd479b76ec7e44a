/**
 * Verifies the behavior that applications can rely on in addition to the API types, such as properties, meters and
 * endpoints. The {@code description.txt} of each release lists these facts, one per line.
 */
@NullMarked
package io.coordination.compatibility.description;

import org.jspecify.annotations.NullMarked;
