/* Waits for 15 minutes in the way that its argument names, and exits with 0 if that wait has ended as a timeout. */
#define _GNU_SOURCE
#include <errno.h>
#include <linux/futex.h>
#include <fcntl.h>
#include <mqueue.h>
#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/sem.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <sys/uio.h>
#include <threads.h>
#include <unistd.h>

#define WAY(name, ...) if (!strcmp(words[1], #name)) return !(__VA_ARGS__)

ssize_t __read_chk(int, void *, size_t, size_t);
ssize_t __recv_chk(int, void *, size_t, size_t, int);

static void *wait_for_ever(void *unused) { for (;;) pause(); }
static void ignore(int signal) {}

static int silent_socket(void) {
  int pair[2];
  socketpair(AF_UNIX, SOCK_STREAM, 0, pair);
  setsockopt(pair[0], SOL_SOCKET, SO_RCVTIMEO, &(struct timeval){900}, sizeof(struct timeval));
  return pair[0];
}

static int queue_times_out(struct timespec *limit) {
  char bytes[8192];
  mqd_t queue = mq_open("/finality-waits", O_CREAT | O_RDWR, 0600, 0);
  mq_unlink("/finality-waits");
  return mq_timedreceive(queue, bytes, sizeof bytes, 0, limit) < 0 && errno == ETIMEDOUT;
}

static int semaphore_times_out(struct timespec *length) {
  int set = semget(IPC_PRIVATE, 1, 0600);
  int has_timed_out = semtimedop(set, &(struct sembuf){0, -1, 0}, 1, length) && errno == EAGAIN;
  semctl(set, 0, IPC_RMID);
  return has_timed_out;
}

/* It expires every 10 seconds, and must have counted each time. */
static int counts_every_period(int file) {
  unsigned long expirations;
  timerfd_settime(file, 0, &(struct itimerspec){{10}, {10}}, 0);
  for (unsigned long all = 0; all < 90; all += expirations) read(file, &expirations, 8);
  return 1;
}

/* A timer of processor time must not fire, however far the clock jumps. */
static int sleeps_beside_processor_timer(void) {
  timer_t timer;
  timer_create(CLOCK_PROCESS_CPUTIME_ID, &(struct sigevent){.sigev_notify = SIGEV_SIGNAL, .sigev_signo = SIGKILL}, &timer);
  timer_settime(timer, 0, &(struct itimerspec){{0}, {60}}, 0);
  return !sleep(900);
}

int main(int count, char **words) {
  struct timespec length = {900}, wall, steady;
  struct timeval coarse = {900};
  struct epoll_event event;
  pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
  pthread_cond_t condition = PTHREAD_COND_INITIALIZER;
  sem_t semaphore;
  pthread_t thread;
  sigset_t alarms;
  timer_t timer;
  char bytes[8];
  int word = 0, file = timerfd_create(CLOCK_MONOTONIC, 0);
  clock_gettime(CLOCK_REALTIME, &wall), wall.tv_sec += 900;
  clock_gettime(CLOCK_MONOTONIC, &steady), steady.tv_sec += 900;
  pthread_mutex_lock(&mutex);
  sem_init(&semaphore, 0, 0);
  sigemptyset(&alarms), sigaddset(&alarms, SIGALRM), sigprocmask(SIG_BLOCK, &alarms, 0);
  WAY(sleep, !sleep(900));
  WAY(usleep, !usleep(900000000));
  WAY(clock_nanosleep, !clock_nanosleep(CLOCK_REALTIME, TIMER_ABSTIME, &wall, 0));
  WAY(poll, !poll(0, 0, 900000));
  WAY(ppoll, !ppoll(0, 0, &length, 0));
  WAY(select, !select(0, 0, 0, 0, &coarse) && !coarse.tv_sec);
  WAY(epoll_wait, !epoll_wait(epoll_create(1), &event, 1, 900000));
  WAY(pthread_cond_timedwait, pthread_cond_timedwait(&condition, &mutex, &wall) == ETIMEDOUT);
  WAY(pthread_cond_clockwait, pthread_cond_clockwait(&condition, &mutex, CLOCK_MONOTONIC, &steady) == ETIMEDOUT);
  WAY(pthread_mutex_timedlock, pthread_mutex_timedlock(&mutex, &wall) == ETIMEDOUT);
  WAY(sem_timedwait, sem_timedwait(&semaphore, &wall) && errno == ETIMEDOUT);
  WAY(futex, syscall(SYS_futex, &word, FUTEX_WAIT_BITSET, 0, &steady, 0, -1) && errno == ETIMEDOUT);
  WAY(sigtimedwait, sigtimedwait(&alarms, 0, &length) && errno == EAGAIN);
  WAY(timerfd, timerfd_settime(file, TFD_TIMER_ABSTIME, &(struct itimerspec){{0}, steady}, 0), read(file, bytes, 8) == 8);
  WAY(setitimer, setitimer(ITIMER_REAL, &(struct itimerval){{0}, coarse}, 0), !sigwait(&alarms, &word));
  WAY(alarm, alarm(900), !sigwait(&alarms, &word));
  WAY(timer_settime, timer_create(CLOCK_REALTIME, 0, &timer), timer_settime(timer, 0, &(struct itimerspec){{0}, length}, 0), !sigwait(&alarms, &word));
  WAY(recv, recv(silent_socket(), bytes, 1, 0) < 0 && errno == EAGAIN);
  WAY(recv_chk, __recv_chk(silent_socket(), bytes, 1, 8, 0) < 0 && errno == EAGAIN);
  WAY(read_chk, __read_chk(silent_socket(), bytes, 1, 8) < 0 && errno == EAGAIN);
  WAY(readv, readv(silent_socket(), &(struct iovec){bytes, 1}, 1) < 0 && errno == EAGAIN);
  WAY(thrd_sleep, !thrd_sleep(&length, 0));
  WAY(cnd_timedwait, cnd_timedwait((cnd_t *)&condition, (mtx_t *)&mutex, &wall) == thrd_timedout);
  WAY(mtx_timedlock, mtx_timedlock((mtx_t *)&mutex, &wall) == thrd_timedout);
  WAY(pthread_timedjoin_np, pthread_create(&thread, 0, wait_for_ever, 0), pthread_timedjoin_np(thread, 0, &wall) == ETIMEDOUT);
  WAY(pthread_clockjoin_np, pthread_create(&thread, 0, wait_for_ever, 0), pthread_clockjoin_np(thread, 0, CLOCK_MONOTONIC, &steady) == ETIMEDOUT);
  WAY(mq_timedreceive, queue_times_out(&wall));
  WAY(semtimedop, semaphore_times_out(&length));
  WAY(ualarm, ualarm(900000000, 0), !sigwait(&alarms, &word));
  WAY(periodic_timerfd, counts_every_period(file));
  WAY(processor_timer, sleeps_beside_processor_timer());
  WAY(own_wake_signal, signal(SIGRTMAX - 5, ignore), !sleep(900));
  /* These wait past the functions that the clock replaces. */
  if (!strcmp(words[1], "fgets")) fgets(bytes, 8, fdopen(silent_socket(), "r"));
  if (!strcmp(words[1], "raw")) syscall(SYS_ppoll, 0, 0, &length, 0, 0);
  return 2;
}
