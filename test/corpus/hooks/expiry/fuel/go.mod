module fuel

go 1.22
