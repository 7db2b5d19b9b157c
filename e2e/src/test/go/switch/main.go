//go:build linux

// Forwards TCP connections until SIGUSR1, and then behaves like a machine that was switched off: the kernel drops every packet for its
// sockets, so that a client gets no acknowledgement and no reset.
//
// Usage: switch LISTEN_ADDRESS TARGET_ADDRESS
package main

import (
	"context"
	"fmt"
	"io"
	"log"
	"net"
	"os"
	"os/signal"
	"sync"
	"syscall"
)

func dropPackets(socket syscall.Conn) {
	raw, err := socket.SyscallConn()
	check(err)
	// This fails only for a socket that is already closed.
	_ = raw.Control(func(fd uintptr) {
		check(syscall.AttachLsf(int(fd), []syscall.SockFilter{{Code: syscall.BPF_RET | syscall.BPF_K, K: 0}}))
	})
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func main() {
	var config net.ListenConfig
	config.SetMultipathTCP(false) // such sockets take no filter
	listener, err := config.Listen(context.Background(), "tcp", os.Args[1])
	check(err)
	off := make(chan os.Signal, 1)
	signal.Notify(off, syscall.SIGUSR1)
	// Held for writing from the switch-off on, which stops all forwarding and keeps the sockets open.
	var power sync.RWMutex
	var sockets sync.Map
	forward := func(to, from net.Conn) {
		_, _ = io.Copy(writerFunc(func(data []byte) (int, error) {
			power.RLock()
			power.RUnlock()
			return to.Write(data)
		}), from)
		power.RLock()
		defer power.RUnlock()
		_ = to.Close()
	}
	go func() {
		for {
			client, err := listener.Accept()
			check(err)
			sockets.Store(client, nil)
			if server, err := net.Dial("tcp", os.Args[2]); err == nil {
				go forward(server, client)
				go forward(client, server)
			}
		}
	}()
	fmt.Println("ready")
	<-off
	power.Lock()
	dropPackets(listener.(*net.TCPListener))
	sockets.Range(func(client, _ any) bool {
		dropPackets(client.(*net.TCPConn))
		return true
	})
	fmt.Println("off")
	<-off
}

type writerFunc func([]byte) (int, error)

func (write writerFunc) Write(data []byte) (int, error) {
	return write(data)
}
