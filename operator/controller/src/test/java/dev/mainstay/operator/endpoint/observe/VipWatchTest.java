package dev.mainstay.operator.endpoint.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VipWatchTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final long seed = new Random().nextLong();
  private final Random random = new Random(seed);
  private final SimulatedVip vip = new SimulatedVip();

  private Duration upTo(long millis) {
    return Duration.ofNanos(random.nextLong(millis * 1_000_000));
  }

  @Test
  void replicaWhoseNodeLacksTheFamilySeesNoOutage() {
    // Given
    vip.pass(MINUTE);

    // When
    vip.withoutFamily = true;
    vip.nobody();
    vip.pass(MINUTE);
    vip.withoutFamily = false;
    vip.holder("b");
    vip.pass(MINUTE);

    // Then
    assertThat(vip.seen).isEmpty();
    assertThat(vip.news).as("the first answer, twice").isEqualTo(2);
  }

  /** At any moment, at rest or not. Its length is from 100 ms to 10 s. */
  @RepeatedTest(500)
  void outageIsMeasuredWithinFiftyMilliseconds() {
    // Given
    vip.delay = () -> upTo(10);
    vip.late = random.nextBoolean() ? Duration.ZERO : upTo(200);
    vip.refuses = random.nextBoolean();
    // Before the first answer there is no outage, and on a busy machine it takes a while.
    vip.pass(Duration.ofMillis(300).plus(upTo(10_000)));
    // An outage that is over before a new connection starts cannot be noticed.
    int outage = (int) (vip.late.toMillis() + 100 * Math.pow(100, random.nextDouble()));

    // When
    vip.nobody();
    vip.pass(Duration.ofMillis(outage));
    vip.holder(random.nextBoolean() ? "a" : "b");
    vip.pass(MINUTE);

    // Then
    assertThat(vip.seen).as("seed %d", seed).hasSize(1);
    assertThat(vip.seen.getFirst().outageMillis())
        .as("seed %d", seed)
        .isBetween(outage - 50, outage + 50);
  }

  /** Half the time between two touches, and half the time between two questions. */
  @RepeatedTest(500)
  void briefOutageThatTouchFindsIsMeasuredWithinEighteenMilliseconds() {
    // Given
    vip.refuses = random.nextBoolean();
    vip.pass(MINUTE.plusMillis(100).plus(upTo(800))); // between two questions
    int outage = random.nextInt(100, 900);

    // When
    vip.nobody();
    vip.pass(Duration.ofMillis(outage));
    vip.holder("b");
    vip.pass(MINUTE);

    // Then
    assertThat(vip.seen).as("seed %d", seed).hasSize(1);
    assertThat(vip.seen.getFirst().outageMillis())
        .as("seed %d", seed)
        .isBetween(outage - 18, outage + 18);
  }

  @ParameterizedTest(name = "after {0} ms with answers")
  @ValueSource(longs = {0, 60_500})
  void longOutageIsAskedFortyTimesInASecond(long answering) {
    // Given
    vip.pass(Duration.ofMillis(answering));
    vip.nobody();
    vip.pass(Duration.ofSeconds(1));
    int before = vip.questions;

    // When
    vip.pass(MINUTE);

    // Then
    assertThat(vip.questions - before).isEqualTo(60 * 40);
  }

  @ParameterizedTest
  @CsvSource({"900, 0", "1500, 1", "20000, 1"})
  void outageIsToldOnceIfItLasts(long millis, int told) {
    // Given
    vip.refuses = true;
    vip.pass(MINUTE);
    vip.news = 0;

    // When
    vip.nobody();
    vip.pass(Duration.ofMillis(millis));
    vip.holder("b");
    vip.pass(MINUTE);

    // Then
    assertThat(vip.news).isEqualTo(told);
  }

  @Test
  void firstAnswerIsToldOnce() {
    // Given
    vip.nobody();
    vip.pass(MINUTE);
    int before = vip.news;

    // When
    vip.holder("a");
    vip.pass(MINUTE);

    // Then
    assertThat(before).isZero();
    assertThat(vip.news).isOne();
  }

  @RepeatedTest(200)
  void outageDuringPauseOfProcessIsNeverReportedAsNone() {
    // Given
    vip.pass(MINUTE.plus(upTo(1000)));

    // When
    vip.nobody();
    vip.pass(upTo(40));
    vip.standStill(Duration.ofMillis(101).plus(upTo(500)));
    vip.pass(upTo(40));
    vip.holder("b");
    vip.pass(MINUTE);

    // Then
    assertThat(vip.seen)
        .as("seed %d", seed)
        .hasSize(1)
        .extracting(Transition::outageMillis)
        .doesNotContain(0);
  }

  /** Two or three attempts have failed before the pause, which is not yet an outage. */
  @ParameterizedTest(name = "pause of {0} ms, then {1} answers")
  @CsvSource({"360, a", "360, b", "30, a", "30, b"})
  void failuresBeforePauseOfProcessAreNotForgotten(long pause, String holder) {
    // Given
    vip.refuses = true;
    vip.pass(MINUTE.plusMillis(300));

    // When
    vip.nobody();
    vip.pass(Duration.ofMillis(40));
    vip.standStill(Duration.ofMillis(pause));
    vip.holder(holder);
    vip.pass(MINUTE);

    // Then
    assertThat(vip.seen).hasSize(1).extracting(Transition::outageMillis).doesNotContain(0);
  }

  @Test
  void moveWhileProcessStandsStillIsNotMeasured() {
    // Given
    vip.pass(MINUTE.plusMillis(300));

    // When
    vip.nobody();
    vip.standStill(Duration.ofMillis(140));
    vip.holder("b");
    vip.pass(MINUTE);

    // Then
    assertThat(vip.seen).singleElement().extracting(Transition::outageMillis).isNull();
  }

  /** A connection that is being opened breaks when the address moves. */
  @RepeatedTest(100)
  void plannedMoveIsNoOutage() {
    // Given
    vip.pass(Duration.ofMillis(100).plus(upTo(10_000)));

    // When
    vip.holder("a");
    vip.pass(upTo(10_000));
    vip.holder("b");
    vip.pass(MINUTE);

    // Then
    assertThat(vip.seen).as("seed %d", seed).hasSize(1);
    assertThat(vip.seen.getFirst().to()).isEqualTo("b");
    assertThat(vip.seen.getFirst().outageMillis()).as("seed %d", seed).isZero();
  }

  /** Its next attempt comes 250 ms later, although the process did not stand still. */
  @RepeatedTest(50)
  void singleFailureOfReplicaThatTouchesRarelyIsNoOutage() {
    // Given
    vip.successors = List.of("a", "c", "b");
    vip.pass(MINUTE.plus(upTo(1000)));

    // When
    vip.delay = () -> VipWatch.AT_REST_WITHOUT_NEED.plusMillis(1);
    vip.pass(VipWatch.AT_REST_WITHOUT_NEED);
    vip.delay = () -> Duration.ofMillis(1);
    vip.pass(MINUTE);

    // Then
    assertThat(vip.seen).as("seed %d", seed).isEmpty();
  }

  /** At rest, or soon after an outage, when the questions are closest together. */
  @RepeatedTest(500)
  void gapOfLessThanFortyMillisecondsIsNoOutage() {
    // Given
    vip.refuses = random.nextBoolean();
    vip.pass(MINUTE.plus(upTo(1000)));
    vip.nobody();
    vip.pass(Duration.ofMillis(200));
    vip.holder("b");
    vip.pass(Duration.ofMillis(30).plus(upTo(random.nextBoolean() ? 500 : 10_000)));

    // When
    vip.nobody();
    vip.pass(upTo(40));
    vip.holder("b");
    vip.pass(MINUTE);

    // Then
    assertThat(vip.seen).as("seed %d", seed).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          SUCCESSORS, QUESTIONS OF C IN 200 MS
          a b c,      20
          a c b,      8
          """)
  void replicaThatTakesOverIsSparedTheClosestQuestions(String successors, int questions) {
    // Given
    vip.successors = List.of(successors.split(" "));
    vip.refuses = true;
    vip.pass(MINUTE.plusMillis(300));
    vip.nobody();
    vip.pass(Duration.ofMillis(600));
    int before = vip.questions;

    // When
    vip.pass(Duration.ofMillis(200));

    // Then
    assertThat(vip.questions - before).isEqualTo(questions);
  }

  /** After two seconds, the conditions would say that the address was not probed. */
  @RepeatedTest(20)
  void viewOfReplicaOnHolderIsRecent() {
    // Given
    vip.holder("c");

    // When
    vip.pass(MINUTE.plus(upTo(1000)));

    // Then
    assertThat(vip.ageOfView()).as("seed %d", seed).isLessThan(Duration.ofMillis(1100));
  }

  @RepeatedTest(100)
  void slowAnswersAreNoOutage() {
    // Given
    vip.delay = () -> upTo(AnswerPort.TIMEOUT.toMillis());

    // When
    vip.pass(MINUTE);

    // Then
    assertThat(vip.seen).as("seed %d", seed).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          CONNECTION TAKES MS, MORE QUESTIONS
          1,                   0
          24,                  0
          26,                  1
          """)
  void lateConnectionLeadsToOneQuestion(long late, int more) {
    // Given
    vip.pass(MINUTE.plusMillis(300)); // between two questions
    int before = vip.questions;

    // When
    vip.delay = () -> Duration.ofMillis(late);
    vip.pass(VipWatch.AT_REST);
    vip.delay = () -> Duration.ofMillis(1);
    vip.pass(Duration.ofMillis(500));

    // Then
    assertThat(vip.questions - before).isEqualTo(more);
  }

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          HOLDER, SUCCESSORS, QUESTIONS OF C IN A MINUTE, TOUCHES
          a,      a b c,      60,                         2340
          a,      a c b,      60,                         180
          a,      a c,        60,                         2340
          b,      c b a,      60,                         180
          c,      a b c,      60,                         0
          a,      '',         60,                         2340
          """)
  void replicaWhoseMeasurementsDoNotCountTouchesRarely(
      String holder, String successors, int questions, int touches) {
    // Given
    vip.successors = List.of(successors.split(" "));
    vip.holder(holder);
    vip.pass(MINUTE);
    int questionsBefore = vip.questions;
    int touchesBefore = vip.touches;

    // When
    vip.pass(MINUTE);

    // Then
    assertThat(vip.questions - questionsBefore).isEqualTo(questions);
    assertThat(vip.touches - touchesBefore).isEqualTo(touches);
  }
}
