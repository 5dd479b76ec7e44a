/** Lets the application's simple broker reach the browsers of all instances. */
@NullMarked
package io.coordination.spring.websocket;

import org.jspecify.annotations.NullMarked;
