/**
 * JMH benchmarks of send, ask, dispatch and serialization. With {@code -prof gc}, they also report allocation.
 *
 * <pre>
 * mvn -B -q -Pbenchmarks -pl benchmarks -am compile exec:exec \
 *     "-Dexec.args=-cp %classpath org.openjdk.jmh.Main -prof gc micro"
 * </pre>
 */
package dev.casty.benchmarks.micro;
