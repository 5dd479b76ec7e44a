/** Jobs that are scheduled from code, the threads of jobs, and the warning about tasks that are not jobs. */
@NullMarked
package io.coordination.spring.internal.job;

import org.jspecify.annotations.NullMarked;
