/** The links between the instances, their connection states and their leader, and a switch that cuts one off. */
@NullMarked
package io.coordination.sample.link;

import org.jspecify.annotations.NullMarked;
