@NullMarked
package dev.mainstay.e2e.clients;

import org.jspecify.annotations.NullMarked;
