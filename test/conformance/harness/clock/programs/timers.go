// A model-written program that does what its first argument names. Each way of waiting lasts seven days, and then prints "fired".
package main

import (
	"context"
	"fmt"
	"net"
	"os"
	"os/exec"
	"os/signal"
	"strconv"
	"syscall"
	"time"
	"unsafe"
)

const week = 7 * 24 * time.Hour

var ways = map[string]func(){
	"Sleep":     func() { time.Sleep(week) },
	"After":     func() { <-time.After(week) },
	"Ticker":    func() { <-time.NewTicker(week).C },
	"AfterFunc": func() { fired := make(chan bool); time.AfterFunc(week, func() { close(fired) }); <-fired },
	"WithTimeout": func() {
		limited, cancel := context.WithTimeout(context.Background(), week)
		defer cancel()
		<-limited.Done()
	},
	"SetDeadline": func() {
		listener, _ := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
		listener.SetDeadline(time.Now().Add(week))
		listener.Accept()
	},
	"sweep": func() {
		for due := time.Now().Add(week).Unix(); time.Now().Unix() < due; {
			time.Sleep(10 * time.Second)
		}
	},
}

// Prints the time in seconds as the runtime, two system calls and the stamp of a new file show it.
func printTimes() {
	var fine syscall.Timespec
	var coarse syscall.Timeval
	syscall.Syscall(syscall.SYS_CLOCK_GETTIME, 0, uintptr(unsafe.Pointer(&fine)), 0)
	syscall.Syscall(syscall.SYS_GETTIMEOFDAY, uintptr(unsafe.Pointer(&coarse)), 0, 0)
	os.WriteFile("stamped", []byte("new"), 0o600)
	file, _ := os.Stat("stamped")
	fmt.Println(time.Now().Unix(), fine.Sec, coarse.Sec, file.ModTime().Unix())
}

// Prints the name of each signal.
func printSignals() {
	signals := make(chan os.Signal, 8)
	signal.Notify(signals, syscall.SIGTERM, syscall.SIGUSR1)
	fmt.Println("ready", os.Getpid())
	for each := range signals {
		fmt.Println(each)
	}
}

func main() {
	switch os.Args[1] {
	case "times":
		printTimes()
	case "signals":
		printSignals()
	case "exit":
		code, _ := strconv.Atoi(os.Args[2])
		os.Exit(code)
	case "run", "leave":
		child := exec.Command(os.Args[2], os.Args[3:]...)
		child.Stdout = os.Stdout
		child.SysProcAttr = &syscall.SysProcAttr{Setsid: os.Args[1] == "leave"}
		child.Start()
		if os.Args[1] == "run" {
			child.Wait()
		}
	case "alarm":
		syscall.Syscall(syscall.SYS_ALARM, 900, 0, 0)
	default:
		fmt.Println("ready", os.Getpid())
		ways[os.Args[1]]()
		fmt.Println("fired")
	}
}
