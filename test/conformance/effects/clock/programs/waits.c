/* Waits for 15 minutes in the way that its argument names, and exits with 0 if that wait has ended as a timeout. */
#define _GNU_SOURCE
#include <errno.h>
#include <linux/futex.h>
#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <signal.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <unistd.h>

#define WAY(name, ...) if (!strcmp(words[1], #name)) return !(__VA_ARGS__)

int main(int count, char **words) {
  struct timespec length = {900}, wall, steady;
  struct timeval coarse = {900};
  struct epoll_event event;
  pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
  pthread_cond_t condition = PTHREAD_COND_INITIALIZER;
  sem_t semaphore;
  sigset_t alarms;
  timer_t timer;
  char bytes[8];
  int pair[2], word = 0, file = timerfd_create(CLOCK_MONOTONIC, 0);
  clock_gettime(CLOCK_REALTIME, &wall), wall.tv_sec += 900;
  clock_gettime(CLOCK_MONOTONIC, &steady), steady.tv_sec += 900;
  pthread_mutex_lock(&mutex);
  sem_init(&semaphore, 0, 0);
  sigemptyset(&alarms), sigaddset(&alarms, SIGALRM), sigprocmask(SIG_BLOCK, &alarms, 0);
  socketpair(AF_UNIX, SOCK_STREAM, 0, pair), setsockopt(pair[0], SOL_SOCKET, SO_RCVTIMEO, &coarse, sizeof coarse);
  timer_create(CLOCK_REALTIME, 0, &timer);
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
  WAY(timer_settime, timer_settime(timer, 0, &(struct itimerspec){{0}, length}, 0), !sigwait(&alarms, &word));
  WAY(recv, recv(pair[0], bytes, 1, 0) < 0 && errno == EAGAIN);
  return 2;
}
