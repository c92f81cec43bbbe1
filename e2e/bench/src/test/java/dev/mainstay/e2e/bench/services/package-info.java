@NullMarked
package dev.mainstay.e2e.bench.services;

import org.jspecify.annotations.NullMarked;
